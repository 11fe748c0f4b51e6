package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.proto.controller.CentralSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Answer to an agent's heartbeat: the group, the master's lease, and orders.
 *
 * @param view the group as it is; everything that it shows is committed
 * @param leaseMs for how long the sender may take writes as master under the epoch that its heartbeat named, counted
 *     from the sending of the heartbeat; 0: no lease
 * @param ackRule the rule that the leader counts on; the sender must not use a weaker one
 * @param handOver order to hand the role of master over
 * @param logOrder order to compare the log with the master's
 * @param lostTails the sender's saved tails that may hold acknowledged messages, contrary to its report
 * @param groupMinimum the {@code minInSyncReplicas} of a sender that has no value of its own
 * @param settings the central settings, if they are newer than the sender's
 */
public record LeaseAnswer(
        RoleView view,
        long leaseMs,
        AckRule ackRule,
        Optional<HandOverOrder> handOver,
        Optional<LogOrder> logOrder,
        List<String> lostTails,
        int groupMinimum,
        Optional<CentralSettings> settings) {
    public LeaseAnswer {
        Objects.requireNonNull(view, "view");
        Objects.requireNonNull(ackRule, "ackRule");
        Objects.requireNonNull(handOver, "handOver");
        Objects.requireNonNull(logOrder, "logOrder");
        lostTails = List.copyOf(lostTails);
    }
}
