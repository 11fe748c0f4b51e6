package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.List;
import java.util.Optional;

/**
 * Totals over the agents of all live replicas, and the state of all slaves; known to the leader only.
 *
 * @param masters and {@code slaves}, {@code fenced}: agents by the role that they have
 * @param shortestLeaseMs the least that any master had left of its lease at its newest heartbeat; -1 without masters
 * @param slavesConnected slaves that their masters see connected
 * @param slavesNotConnected slaves that their masters do not see connected
 * @param longestLagMs time since the slave that is furthest behind had everything; -1: not known of any
 * @param longestLagBytes that the slave that is furthest behind lacks; -1: not known of any
 * @param everySlave of groups that have had a master
 * @param alarmingLogs that are damaged, or were found to be lately
 * @param sends of at most 100 groups
 * @param deliveries of at most 100 groups
 */
public record AgentsView(
        int masters,
        int slaves,
        int fenced,
        long shortestLeaseMs,
        int slavesConnected,
        int slavesNotConnected,
        long longestLagMs,
        long longestLagBytes,
        List<SlaveView> everySlave,
        List<LogView> alarmingLogs,
        Optional<Certificate> firstToExpire,
        List<GroupSends> sends,
        List<GroupDeliveries> deliveries) {
    /** Names a replica, and the wall-clock time at which its TLS certificate expires. */
    public record Certificate(GroupKey group, BrokerId id, long expiryMs) {}

    public static final AgentsView NONE =
            new AgentsView(0, 0, 0, -1, 0, 0, -1, -1, List.of(), List.of(), Optional.empty(), List.of(), List.of());

    public AgentsView {
        everySlave = List.copyOf(everySlave);
        alarmingLogs = List.copyOf(alarmingLogs);
    }

    public long slavesCopying() {
        return everySlave.stream()
                .filter(slave -> slave.state() == SlaveView.State.COPYING)
                .count();
    }
}
