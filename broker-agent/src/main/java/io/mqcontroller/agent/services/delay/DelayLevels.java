package io.mqcontroller.agent.services.delay;

import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.PollingInternals;
import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.services.progress.ProgressSync;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link ProgressSync} to the delay levels, and keeps them from delivering early.
 *
 * <p>RocketMQ immediately delivers a message whose store time lies in the future, so a clock that steps back empties every level. Such a
 * message was stored before the last step back, or by an earlier master. It is therefore due when its level's delay has passed since then.
 */
@NullMarked
public final class DelayLevels extends ScheduleMessageService {
    /** The two clocks are not read at the same moment. */
    private static final long JITTER_MS = 20;

    private static final long NEVER_MS = Long.MAX_VALUE / 2;

    private final BrokerController broker;
    private final ProgressSync sync;
    private final LongSupplier wallClock;
    private final LongSupplier monotonicClock;
    private final Delays delays = new Delays();
    private long highestOffsetMs;
    private long steadySinceMs;

    public DelayLevels(
            BrokerController broker, ProgressSync sync, LongSupplier wallClock, LongSupplier monotonicClock) {
        super(broker);
        this.broker = broker;
        this.sync = sync;
        this.wallClock = wallClock;
        this.monotonicClock = monotonicClock;
        ServiceInternals.replaceDelays(this, delays);
    }

    @Override
    public void start() {
        // The first look takes this for a step back.
        synchronized (delays) {
            highestOffsetMs = Long.MAX_VALUE;
        }
        steadyMs();
        boolean started = isStarted();
        super.start();
        if (!started && Feature.RESTING_SERVICES.isAvailable()) {
            PollingInternals.gateLevels(this, new RestingLevels(broker.getMessageStore(), getMaxDelayLevel()));
        }
    }

    /** For how long the time of day has not stepped back on this master. */
    private long steadyMs() {
        synchronized (delays) {
            long beforeMs = monotonicClock.getAsLong();
            long wallMs = wallClock.getAsLong();
            long afterMs = monotonicClock.getAsLong();
            if (wallMs - beforeMs + JITTER_MS < highestOffsetMs) {
                steadySinceMs = afterMs;
                highestOffsetMs = Long.MIN_VALUE;
            }
            highestOffsetMs = Math.max(highestOffsetMs, wallMs - afterMs);
            return afterMs - steadySinceMs;
        }
    }

    @Override
    public long computeDeliverTimestamp(int level, long storedMs) {
        Long delayMs = delays.configured(level);
        return delayMs == null ? super.computeDeliverTimestamp(level, storedMs) : storedMs + delayMs;
    }

    @Override
    public @Nullable String encode(boolean pretty) {
        return sync.beforePersist(this, super.encode(pretty));
    }

    /** RocketMQ looks a level up to tell how far ahead a due time can lie. */
    @SuppressWarnings("serial")
    private final class Delays extends ConcurrentSkipListMap<Integer, Long> {
        @Nullable
        Long configured(Object level) {
            return super.get(level);
        }

        @Override
        public @Nullable Long get(Object level) {
            Long delayMs = configured(level);
            return delayMs != null && steadyMs() < delayMs ? Long.valueOf(NEVER_MS) : delayMs;
        }
    }
}
