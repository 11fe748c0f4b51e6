package io.mqcontroller.agent.core;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the slaves that alone keep an all-ack master's sends from meeting their deadline, where that master may acknowledge without any
 * slave. The last slave has no peer to be measured against, so the measure is what the master has synced.
 */
@NullMarked
final class LateSlaves {
    /** By default that is 2 s, so the waiting sends succeed within the 2.5 s of a default client. */
    private static final int LIVE_SLAVE_LIMITS = 5;

    private final SharedState shared;
    private final long limitMs;
    private final SortedMap<Long, Straggling> slaves = new TreeMap<>();

    /** @param limitMs that of a straggler, which is also all that a dead slave gets */
    LateSlaves(SharedState shared, long limitMs) {
        this.shared = shared;
        this.limitMs = limitMs;
    }

    boolean applies() {
        return limitMs > 0
                && shared.report.wantedAckRule() == AckRule.ALL_IN_SYNC
                && shared.report.minInSyncReplicas() <= 1;
    }

    void observe(long slave, SlaveWatch watch) {

        of(slave)
                .observeLog(
                        watch.confirmedOffset(),
                        applies() ? shared.report.storedOffset() : CommitRule.NOTHING,
                        shared.isAlive(slave) ? (LIVE_SLAVE_LIMITS - 1) * limitMs : 0,
                        shared.nowMs);
        of(slave).observeMetadata(applies() ? watch.metadataLagMs() : 0, shared.nowMs);
    }

    void restartMeasurement() {
        slaves.values().forEach(slave -> slave.restartMeasurement(shared.nowMs));
    }

    boolean isOverdue(long slave, long observedMs) {
        return of(slave).isOverdue(observedMs);
    }

    void onEvicted(long slave) {
        of(slave).onEvicted(shared.nowMs);
    }

    boolean backsOff(long slave) {
        return applies() && of(slave).backsOff(shared.nowMs);
    }

    private Straggling of(long slave) {
        return slaves.computeIfAbsent(slave, id -> new Straggling(limitMs));
    }
}
