package io.mqcontroller.agent.rocketmq.peers;

import io.mqcontroller.agent.rocketmq.peers.Peer.UnreachableException;
import java.util.function.LongSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Spaces the attempts to reach one replica while it does not respond. A slave has a dozen loops that retry, and RocketMQ logs a dozen
 * lines for each failed connection. For any thread.
 */
@NullMarked
public final class ReconnectPace {
    /** A master takes a slave for an unmodified broker if it requests no table within 3 s of connecting for the commit log. */
    private static final long MAX_PAUSE_MS = 1_000;

    /** The pause is this fraction of the outage so far, so that a short one is hardly prolonged. */
    private static final int OUTAGE_PER_PAUSE = 4;

    private final LongSupplier nowMs;
    private @Nullable Outage outage;

    private record Outage(long sinceMs, long nextAttemptMs, UnreachableException cause) {}

    /** Sends a request to the replica. */
    public interface Call<E extends Exception> {
        RemotingCommand run() throws E, UnreachableException, InterruptedException;
    }

    public ReconnectPace(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** @throws UnreachableException also during a pause, without an attempt */
    public <E extends Exception> RemotingCommand attempt(Call<E> call)
            throws E, UnreachableException, InterruptedException {
        requireNoPause();
        try {
            RemotingCommand response = call.run();
            onResponse();
            return response;
        } catch (UnreachableException e) {
            onFailure(e);
            throw e;
        }
    }

    private synchronized void requireNoPause() throws UnreachableException {
        if (outage != null && nowMs.getAsLong() < outage.nextAttemptMs()) {
            throw outage.cause();
        }
    }

    private synchronized void onResponse() {
        outage = null;
    }

    private synchronized void onFailure(UnreachableException cause) {
        long now = nowMs.getAsLong();
        // If nobody has tried for a while, the replica may have been up meanwhile.
        long sinceMs = outage == null || now - outage.nextAttemptMs() > MAX_PAUSE_MS ? now : outage.sinceMs();
        outage = new Outage(sinceMs, now + Math.min(MAX_PAUSE_MS, (now - sinceMs) / OUTAGE_PER_PAUSE), cause);
    }
}
