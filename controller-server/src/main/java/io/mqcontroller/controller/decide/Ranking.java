package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Ranks candidates for master: by higher epoch, longer log, better (lower) priority, lower id. There is never a tie. */
public final class Ranking {
    /** A log from before controller mode has no epoch, which brokers report as -1 or 0. */
    private static final Comparator<ReplicaReport> BY_LOG = Comparator.comparingInt(
                    (ReplicaReport report) -> Math.max(0, report.epoch()))
            .thenComparingLong(ReplicaReport::maxOffset);

    private static final Comparator<ReplicaReport> BY_PRIORITY = Comparator.comparingInt(ReplicaReport::priority);

    private Ranking() {}

    public static Optional<BrokerId> best(Collection<BrokerId> candidates, LivenessView live) {
        Comparator<BrokerId> order = Comparator.comparing(live::of, BY_LOG.thenComparing(BY_PRIORITY.reversed()));
        return candidates.stream().max(order.thenComparing(Comparator.reverseOrder()));
    }

    static List<BrokerId> withBestLog(List<BrokerId> candidates, LivenessView live) {
        return candidates.stream()
                .filter(id -> candidates.stream().allMatch(other -> BY_LOG.compare(live.of(id), live.of(other)) >= 0))
                .toList();
    }
}
