package io.mqcontroller.agent.services.resting;

import io.mqcontroller.agent.compat.PollingInternals;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import java.util.concurrent.BlockingQueue;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.latency.BrokerFastFailure;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.Pair;

/**
 * Rejects the requests that have waited too long for a thread, and pauses until the next one can have done so. RocketMQ checks its queues
 * every 10 ms, even if they are empty.
 */
final class FastFailure extends BrokerFastFailure {
    static final long BUSY_PAUSE_MS = 10;

    private final BrokerConfig config;
    private final Job job = new Job(JobKind.REJECT_EXPIRED);

    FastFailure(BrokerController broker) {
        super(broker);
        config = broker.getBrokerConfig();
    }

    @Override
    public void start() {
        job.startAfter(JobKind.REJECT_EXPIRED.periodMs(), () -> {
            if (!config.isBrokerFastFailureEnable()) {
                return JobKind.REJECT_EXPIRED.periodMs();
            }
            PollingInternals.rejectExpiredRequests(this);
            return pauseMs();
        });
    }

    /** A request that enters an empty queue now expires only after that queue's whole limit. */
    synchronized long pauseMs() {
        long pauseMs = JobKind.REJECT_EXPIRED.periodMs();
        for (Pair<BlockingQueue<Runnable>, Supplier<Long>> queue : PollingInternals.queuesOf(this)) {
            pauseMs = Math.min(
                    pauseMs, queue.getObject1().isEmpty() ? queue.getObject2().get() : 0);
        }
        return Math.max(pauseMs, BUSY_PAUSE_MS);
    }

    @Override
    public void shutdown() {
        job.end();
        super.shutdown();
    }
}
