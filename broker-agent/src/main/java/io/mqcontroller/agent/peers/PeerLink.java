package io.mqcontroller.agent.peers;

import io.mqcontroller.agent.peers.Peers.UnreachableException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides from the outcomes of all calls to one address when to connect again, and when its connection is dead. For any thread. */
@NullMarked
final class PeerLink {
    /** After a partition, TCP would repeat its packets only minutes later. A new connection needs a second. */
    static final long DEAD_AFTER_MS = 2_500;

    /** Bounds how late a slave notices that its master is back, while changes there wait for that slave. */
    static final long MAX_PAUSE_MS = 1_000;

    /**
     * A connection that breaks usually means that the replica has exited, and this covers the failover. Its companion cannot recognise an
     * agent inside TLS, so it would forward a new connection to the successor, whose handshakes delay those of the clients.
     */
    static final long BROKEN_PAUSE_MS = 300;

    /** The pause is this fraction of the outage so far, so that a short one is hardly prolonged. */
    private static final int OUTAGE_PER_PAUSE = 4;

    private final long deadAfterMs;
    private @Nullable Outage outage;
    private boolean connected;

    /** Calls from before this time say nothing about the present connection. */
    private long provenMs = Long.MIN_VALUE;

    private long silentSinceMs = Long.MAX_VALUE;

    private record Outage(long sinceMs, long nextAttemptMs, UnreachableException cause) {}

    PeerLink(long deadAfterMs) {
        this.deadAfterMs = deadAfterMs;
    }

    /** Present while attempts pause. RocketMQ logs a dozen lines for each failed connection. */
    synchronized Optional<UnreachableException> outage(long nowMs) {
        return outage != null && nowMs < outage.nextAttemptMs() ? Optional.of(outage.cause()) : Optional.empty();
    }

    synchronized void onResponse(long nowMs) {
        outage = null;
        connected = true;
        beginAgain(nowMs);
    }

    synchronized void onFailedConnection(UnreachableException cause, long sentMs, long nowMs) {
        // If no caller has tried for a while, the replica may have been up meanwhile.
        long sinceMs = outage == null || sentMs - outage.nextAttemptMs() > MAX_PAUSE_MS ? nowMs : outage.sinceMs();
        long pauseMs = connected ? BROKEN_PAUSE_MS : Math.min(MAX_PAUSE_MS, (nowMs - sinceMs) / OUTAGE_PER_PAUSE);
        // All calls on a connection fail together, and the later ones must not shorten the pause.
        outage = new Outage(sinceMs, Math.max(nowMs + pauseMs, outage == null ? nowMs : outage.nextAttemptMs()), cause);
        connected = false;
        beginAgain(nowMs);
    }

    /** Returns whether to close the connection, because no call at all has had a response for too long. */
    synchronized boolean onTimeout(long sentMs, long nowMs) {
        silentSinceMs = Math.min(silentSinceMs, Math.max(sentMs, provenMs));
        boolean dead = nowMs - silentSinceMs >= deadAfterMs;
        if (dead) {
            connected = false;
            beginAgain(nowMs);
        }
        return dead;
    }

    private void beginAgain(long nowMs) {
        provenMs = nowMs;
        silentSinceMs = Long.MAX_VALUE;
    }
}
