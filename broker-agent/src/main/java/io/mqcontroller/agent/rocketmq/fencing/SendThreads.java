package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Runs sends on one thread for as long as they may be held, and otherwise on RocketMQ's pool. A former master forwards its waiting sends in
 * a burst, which the pool would reorder before they reach {@link HeldWrites}. It would also reject those that queue for 200 ms
 * while a new master loads its classes.
 *
 * <p>Without a permit, sends use that thread too: the pool may be stuck in a stalled disk.
 */
@NullMarked
public final class SendThreads extends ThreadPoolExecutor {
    /** The default capacity of RocketMQ's own queue. */
    private static final int MAX_QUEUED = 10_000;

    private final ExecutorService pool;
    private final HeldWrites held;
    private final BooleanSupplier hasPermit;

    public SendThreads(ExecutorService pool, HeldWrites held, BooleanSupplier hasPermit) {
        super(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(MAX_QUEUED),
                BrokerAgent.daemons("mqagent-held-sends"));
        this.pool = pool;
        this.held = held;
        this.hasPermit = hasPermit;
    }

    /** The only method that RocketMQ's server calls. */
    @Override
    public Future<?> submit(Runnable send) {
        return held.takesWrites() || !hasPermit.getAsBoolean() ? super.submit(send) : pool.submit(send);
    }
}
