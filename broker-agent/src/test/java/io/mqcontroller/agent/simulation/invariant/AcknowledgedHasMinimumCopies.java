package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.NullMarked;

/** Checks C23: when an all-ack write is acknowledged, {@code minInSyncReplicas} replicas that were recorded as in sync have it. */
@NullMarked
public final class AcknowledgedHasMinimumCopies implements Invariant {
    private record Member(GroupKey group, int masterEpoch, long brokerId) {}

    private final List<? extends Broker> brokers;
    private final int minimum;
    private final Set<Member> recorded = new HashSet<>();

    /** A confirmation may outlive its copy after a machine has lost the end of its log. */
    private final Set<GroupKey> withLostLogs = new HashSet<>();

    private final Set<GroupKey> hadThreeInSync = new HashSet<>();

    /** @param minimum 0: it follows the group */
    public AcknowledgedHasMinimumCopies(List<? extends Broker> brokers, int minimum) {
        this.brokers = brokers;
        this.minimum = minimum;
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        if (after.syncStateSet().members().size() >= 3) {
            hadThreeInSync.add(after.key());
        }
        after.syncStateSet()
                .members()
                .forEach(id -> recorded.add(new Member(after.key(), after.masterEpoch(), id.value())));
    }

    @Override
    public void onLogLost(Broker broker, int sizeBefore) {
        withLostLogs.add(broker.group());
    }

    @Override
    public void onAcknowledged(Broker master, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        List<String> copies = brokers.stream()
                .filter(broker -> broker.group().equals(master.group()))
                .filter(broker -> recorded.contains(new Member(master.group(), master.roleEpoch(), broker.brokerId())))
                .filter(broker -> broker.holds(offset, message)
                        || withLostLogs.contains(master.group()) && acking.contains(broker.brokerId()))
                .map(Broker::name)
                .toList();
        int required = minimum == 0 && hadThreeInSync.contains(master.group()) ? 2 : minimum;
        if (rule == AckRule.ALL_IN_SYNC && copies.size() < required) {
            throw new InvariantViolation(
                    getClass(),
                    master.name() + " acknowledges message " + message + ", but only the members " + copies
                            + " have it, and the minimum is " + required);
        }
    }
}
