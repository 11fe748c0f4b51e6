package io.mqcontroller.server.metrics;

import io.mqcontroller.controller.replication.StateCheckpoint;
import io.mqcontroller.controller.replication.StateDigest;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * Metric of a hash of the replicated state after every hundredth entry, by which controllers with different states are found.
 * It is computed during a scrape, and only for a newer state than the last one.
 */
public final class StateMetrics {
    /** Bits of the hash that are left out, because a double can't hold all of them exactly. */
    private static final int DROPPED_BITS = 16;

    private final Supplier<StateCheckpoint> newest;
    private volatile Shown shown = new Shown(0, Double.NaN);

    /** @param index 0: there is none yet */
    private record Shown(long index, double hash) {}

    /** @param newest is asked on the thread that makes pages */
    public StateMetrics(Metrics metrics, Supplier<StateCheckpoint> newest) {
        this.newest = newest;
        metrics.beforeEachPage(this::refresh);
        metrics.gauge(
                "state.checkpoint.index",
                "",
                "Raft log index at which mqcontroller_state_checkpoint_hash was computed.",
                this,
                state -> state.shown.index() == 0 ? Double.NaN : state.shown.index());
        metrics.gauge(
                "state.checkpoint.hash",
                "",
                "Hash of the replicated state at mqcontroller_state_checkpoint_index. Equal indexes must have equal hashes.",
                this,
                state -> state.shown.hash());
    }

    private static double hashOf(StateCheckpoint checkpoint) {
        return ByteBuffer.wrap(StateDigest.sha256(checkpoint.state())).getLong() >>> DROPPED_BITS;
    }

    private void refresh() {
        StateCheckpoint now = newest.get();
        if (now.index() != shown.index()) {
            shown = new Shown(now.index(), now.index() == 0 ? Double.NaN : hashOf(now));
        }
    }
}
