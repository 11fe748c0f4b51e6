package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.proto.controller.ChartSample;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the last half hour of the cluster's charts. A follower records unknown values, which the leader's samples replace when they
 * arrive. So a time without a leader stays a gap. Owned by the console's thread.
 */
@NullMarked
final class ClusterCharts {
    static final int CAPACITY = 900;
    private static final int UNKNOWN = -1;

    private final Deque<ChartSample> samples = new ArrayDeque<>();
    private long lastKnownWallMs;

    void add(ControllerView view, long atWallMs) {
        boolean known = view.leading();
        add(ChartSample.newBuilder()
                .setAtWallMs(atWallMs)
                .setGroupsWithoutMaster(known ? view.totals().groupsWithoutMaster() : UNKNOWN)
                .setReplicasDead(known ? view.totals().replicasDead() : UNKNOWN)
                .setLongestLagMs(known ? view.totals().longestLagMs() : UNKNOWN)
                .build());
    }

    /** Keeps the times ascending, also if the controllers' clocks differ. A known sample replaces all that are not older. */
    void add(ChartSample sample) {
        if (sample.getReplicasDead() != UNKNOWN) {
            lastKnownWallMs = sample.getAtWallMs();
        } else if (sample.getAtWallMs() <= lastKnownWallMs) {
            return;
        }
        while (!samples.isEmpty() && samples.getLast().getAtWallMs() >= sample.getAtWallMs()) {
            samples.removeLast();
        }
        if (samples.size() == CAPACITY) {
            samples.removeFirst();
        }
        samples.addLast(sample);
    }

    long lastKnownWallMs() {
        return lastKnownWallMs;
    }

    /** The oldest first. */
    List<ChartSample> after(long wallMs) {
        return samples.reversed().stream()
                .takeWhile(sample -> sample.getAtWallMs() > wallMs)
                .toList()
                .reversed();
    }
}
