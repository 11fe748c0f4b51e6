package io.mqcontroller.agent.rocketmq.peers;

import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.agent.runtime.Clock;
import org.jspecify.annotations.NullMarked;

/** Shortens the retries of a slave that has just been given a new master, which holds its writes until a slave has joined. */
@NullMarked
public final class JoinPace {
    private static final long URGENT_RETRY_MS = 10;

    private final long sinceNanos = System.nanoTime();

    public long retryMs(long usualMs) {
        return Clock.msSince(sinceNanos) < WriteAdmission.HOLD_MS ? Math.min(usualMs, URGENT_RETRY_MS) : usualMs;
    }
}
