package io.mqcontroller.agent.services;

import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.agent.services.progress.Progress.Key;
import io.mqcontroller.agent.services.progress.Progress.Kind;
import io.mqcontroller.agent.services.timer.LazyMetrics;
import io.mqcontroller.agent.services.timer.TimerScheduler;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Moves the positions of the broker's services back to the ends of their queues, after a truncation and before a promotion. A service
 * whose position lies beyond that end would skip the messages that are stored next. {@link ProgressRewind} also moves them back
 * before the deliveries that a truncation removes.
 */
public final class ServicePositions implements ReplicatedState {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final Optional<TimerMessageStore> timer;
    private final LiveProgress live;
    private final PendingMessages pending;
    private final AtomicLong uncheckedTimerBytes = new AtomicLong();
    private volatile Optional<ProgressRewind> rewind = Optional.empty();

    private volatile Consumer<String> drops = cause -> {};

    /** Empty unless the broker schedules with its timer wheel. */
    private volatile Optional<TimerScheduler> scheduler = Optional.empty();

    public ServicePositions(BrokerController broker, DefaultMessageStore store) {
        this.broker = broker;
        this.store = store;
        live = new LiveProgress(broker);
        timer = Optional.ofNullable(broker.getTimerMessageStore());
        timer.ifPresent(TimerScheduler::prepare);
        if (usesWheel(store) && Feature.RESTING_SERVICES.isAvailable()) {
            timer.ifPresent(LazyMetrics::replaceIn);
        }
        pending = new PendingMessages(broker, store, () -> scheduler);
    }

    /** @param listener is told, on any thread, of each acknowledged message that will never be delivered, and why */
    public void onDrop(Consumer<String> listener) {
        drops = listener;
    }

    public void reportDrop(String cause) {
        LOG.error("agent: an acknowledged message will not be delivered: {}", cause);
        drops.accept(cause);
    }

    public PendingMessages pending() {
        return pending;
    }

    public void reportTo(WorkMonitor monitor) {
        monitor.watch(Work.CHECK_TIMER, uncheckedTimerBytes::get);
        monitor.watch(
                Work.SCHEDULE_TIMERS,
                () -> scheduler.map(TimerScheduler::unscheduled).orElse(0L));
    }

    /** To be called when the broker has loaded its store, and before it starts. */
    public void onLoaded() {
        if (usesWheel(store)) {
            scheduler = timer.map(loaded -> TimerScheduler.addTo(
                    loaded, uncheckedTimerBytes::set, this::reportDrop, System::currentTimeMillis));
        }
    }

    /** Older releases have no getter for this key. */
    private static boolean usesWheel(DefaultMessageStore store) {
        return !Boolean.parseBoolean(
                MixAll.object2Properties(store.getMessageStoreConfig()).getProperty("timerRocksDBEnable"));
    }

    /** To be called when the store has started, and before it has a role. */
    public void start(SyncedCopies files, JobScope jobs) {
        jobs.add(JobKind.SAMPLE_POSITIONS).repeat(startRewind(files)::update);
    }

    ProgressRewind startRewind(SyncedCopies files) {
        ProgressRewind started = new ProgressRewind(store, live, files);
        started.start();
        rewind = Optional.of(started);
        return started;
    }

    /** A slave also truncates after each start, if only at the end of its log. */
    @Override
    public void truncate(long end, Runnable truncation) {
        if (rewind.isPresent()) {
            rewind.get().truncate(end, truncation);
        } else {
            truncation.run();
        }
        scheduler.ifPresent(TimerScheduler::onTruncation);
        if (store.getReputFromOffset() >= store.getMaxPhyOffset()) {
            limitOffsets();
        }
    }

    @Override
    public void lead() {
        limitOffsets();
        for (PopReviveService revival : broker.getAckMessageProcessor().getPopReviveServices()) {
            ServiceInternals.forgetPosition(revival);
        }
    }

    /** To be called after {@link #lead}, and before the store gets the master's role. */
    public void startTimer() {
        scheduler.ifPresentOrElse(TimerScheduler::lead, () -> timer.ifPresent(TimerScheduler::startDelivery));
    }

    /** Does not block. */
    public void stopTimer() {
        scheduler.ifPresentOrElse(TimerScheduler::follow, () -> timer.ifPresent(TimerScheduler::stopDelivery));
    }

    /** Timed messages would be late after a promotion. */
    @Override
    public Optional<String> problem() {
        return scheduler.flatMap(TimerScheduler::problem);
    }

    private void limitOffsets() {
        boolean movedLevel = false;
        for (Map.Entry<Key, Long> stored : live.readOffsets().entrySet()) {
            Key key = stored.getKey();
            boolean level = key.kind() == Kind.DELAY_LEVEL;
            int queue = level ? ScheduleMessageService.delayLevel2QueueId(key.number()) : key.number();
            int beforeNext = key.kind() == Kind.POP_REVIVAL ? 1 : 0;
            long limited = limited(live.topicOf(key.kind()), queue, stored.getValue() + beforeNext) - beforeNext;
            if (limited < stored.getValue()) {
                live.move(key, limited);
                movedLevel |= level;
            }
        }
        if (movedLevel) {
            // The service reads its file again when it starts.
            broker.getScheduleMessageService().persist();
        }
    }

    private long limited(String topic, int queue, long queueOffset) {
        ConsumeQueueInterface entries = store.getConsumeQueue(topic, queue);
        long end = entries == null ? 0 : entries.getMaxOffsetInQueue();
        if (queueOffset > end) {
            LOG.warn(
                    "agent: the position in queue {} of {} moves from {} back to the end, {}",
                    queue,
                    topic,
                    queueOffset,
                    end);
        }
        return Math.min(queueOffset, end);
    }
}
