package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Lets requests end a master's withholding, by which former members stay electable. For any thread. */
@NullMarked
public final class Withholding {

    /** Offsets are replicated asynchronously. A slave that has missed a reset has left the SyncStateSet by then. */
    private static final long RESET_IN_DOUBT_MS = 60_000;

    private static final long POLL_NANOS = 2_000_000;

    private final BooleanSupplier active;
    private final Runnable wakeAgent;
    private final LongSupplier nowMs;
    private long forbiddenUntilMs = Long.MIN_VALUE;
    private boolean ending;

    public Withholding(BooleanSupplier active, Runnable wakeAgent, LongSupplier nowMs) {
        this.active = active;
        this.wakeAgent = wakeAgent;
        this.nowMs = nowMs;
    }

    public boolean isActive() {
        return active.getAsBoolean();
    }

    /** Whether the master has made no change that former members would lack. */
    public synchronized boolean isAllowed() {
        ending &= isActive();
        return !ending && nowMs.getAsLong() >= forbiddenUntilMs;
    }

    /** Has the controllers drop the former members, if there are any. */
    public void end(String cause) {
        if (beginEnding()) {
            new BrokerLog().info("former members cannot stay electable: " + cause);
        }
        wakeAgent.run();
    }

    private synchronized boolean beginEnding() {
        boolean begins = isActive() && !ending;
        ending |= begins;
        return begins;
    }

    /** Keeps the slaves that leave in the near future from staying electable. */
    public synchronized void onOffsetReset() {
        forbiddenUntilMs = nowMs.getAsLong() + RESET_IN_DOUBT_MS;
    }

    /** Blocks until no former member is electable, and returns whether that happened in time. */
    public boolean awaitEnd(long withinMs) {
        long deadlineMs = nowMs.getAsLong() + withinMs;
        end("an administrator has made a change");
        while (isActive() && nowMs.getAsLong() < deadlineMs) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        return !isActive();
    }
}
