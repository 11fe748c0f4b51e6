package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Runs sends on one thread for as long as they may be held, and otherwise on RocketMQ's pool. A former master forwards its waiting sends in
 * a burst, which the pool would reorder before they reach {@link HeldWrites}.
 *
 * <p>Without a permit, sends use that thread too: the pool may be stuck in a stalled disk.
 *
 * <p>RocketMQ rejects a send that has queued for 200 ms, which a new master often needs while it warms up. During that time a send
 * may queue for as long as it might have been held.
 */
@NullMarked
public final class SendThreads extends ThreadPoolExecutor {
    /** The default capacity of RocketMQ's own queue. */
    private static final int MAX_QUEUED = 10_000;

    private final ExecutorService pool;
    private final HeldWrites held;
    private final BooleanSupplier hasPermit;
    private final BrokerConfig config;

    public SendThreads(ExecutorService pool, HeldWrites held, BooleanSupplier hasPermit, BrokerConfig config) {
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
        this.config = config;
    }

    /** The only method that RocketMQ's server calls. */
    @Override
    public Future<?> submit(Runnable send) {
        if (held.takesWrites() || !hasPermit.getAsBoolean()) {
            return super.submit(send);
        }
        if (!held.isWarmingUp() || !rejectsEarly() || !(send instanceof RequestTask request)) {
            return pool.submit(send);
        }
        long queuedMs = held.nowMs();
        // RocketMQ's limit applies only to the tasks that the pool has wrapped itself.
        FutureTask<?> patient = new FutureTask<>(() -> runUnlessOverdue(request, held.nowMs() - queuedMs), null);
        pool.execute(patient);
        return patient;
    }

    private boolean rejectsEarly() {
        return config.isBrokerFastFailureEnable() && config.getWaitTimeMillsInSendQueue() < WriteAdmission.HOLD_MS;
    }

    private static void runUnlessOverdue(RequestTask send, long waitedMs) {
        if (waitedMs < WriteAdmission.HOLD_MS) {
            send.run();
        } else {
            send.returnResponse(
                    ResponseCode.SYSTEM_BUSY,
                    "[TIMEOUT_CLEAN_QUEUE]broker busy: the send has queued for " + waitedMs + " ms");
        }
    }
}
