package io.mqcontroller.controller.state;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Immutable snapshot of the liveness of a group's replicas, on which decisions are made. May include replicas that
 * never registered.
 *
 * @param unready the slaves that would fail as master, by the checks of the agents
 */
public record LivenessView(SortedMap<BrokerId, ReplicaReport> reports, List<BrokerId> unready) {
    public static final LivenessView EMPTY = new LivenessView(new TreeMap<>());

    public LivenessView {
        reports = Collections.unmodifiableSortedMap(new TreeMap<>(reports));
        unready = List.copyOf(unready);
    }

    public LivenessView(SortedMap<BrokerId, ReplicaReport> reports) {
        this(reports, List.of());
    }

    public ReplicaReport of(BrokerId id) {
        return reports.getOrDefault(id, ReplicaReport.NEVER_HEARD);
    }

    public boolean isAlive(BrokerId id) {
        return of(id).alive();
    }

    /** Whether the group has a master and it is alive. */
    public boolean isMasterAlive(BrokerGroup group) {
        return group.master().isPresent() && isAlive(group.master().get());
    }
}
