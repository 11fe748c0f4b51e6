package io.mqcontroller.agent.rocketmq.tables;

import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.DelayOffsetSerializeWrapper;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;

/** Copies the master's progress with delayed messages, and the smaller tables that RocketMQ copies as well. */
final class ProgressTables {
    private final BrokerController broker;

    ProgressTables(BrokerController broker) {
        this.broker = broker;
    }

    /** Says how far the master was with delayed and timed messages. */
    record Reading(String delays, Optional<TimerCheckpoint> timers) {}

    Reading readFrom(String master) throws Exception {
        return new Reading(delayOffsetsOf(master), hasTimers() ? timerCheckpointOf(master) : Optional.empty());
    }

    Reading readFrom(MasterProgress theirs) {
        return new Reading(theirs.delayOffsets(), hasTimers() ? theirs.timer() : Optional.empty());
    }

    /** Makes this the broker's progress. */
    void take(Reading theirs) {
        takeDelayOffsets(theirs.delays());
        theirs.timers().ifPresent(this::takeTimerCheckpoint);
    }

    /** @param ahead empty when the broker's progress is the master's */
    void lookAhead(Optional<Reading> ahead) {
        if (hasTimers() && broker.getTimerMessageStore().getEnqueueGetService() instanceof TimerLookahead timer) {
            timer.lookAhead(ahead.flatMap(Reading::timers));
        }
    }

    private String delayOffsetsOf(String master) throws Exception {
        String theirs = broker.getBrokerOuterAPI().getAllDelayOffset(master);
        if (theirs == null || theirs.isBlank()) {
            throw new IllegalStateException(master + " returned no delay offsets; the local ones are kept");
        }
        return theirs;
    }

    /** RocketMQ's own loading keeps the offset of a level that the master has not begun to deliver. */
    private void takeDelayOffsets(String json) {
        DelayOffsetSerializeWrapper theirs = RemotingSerializable.fromJson(json, DelayOffsetSerializeWrapper.class);
        ScheduleMessageService delays = broker.getScheduleMessageService();
        if (!delays.getOffsetTable().equals(theirs.getOffsetTable())) {
            delays.decode(json);
            delays.getOffsetTable().keySet().retainAll(theirs.getOffsetTable().keySet());
            delays.persist();
        }
    }

    private Optional<TimerCheckpoint> timerCheckpointOf(String master) throws Exception {
        try {
            return Optional.of(broker.getBrokerOuterAPI().getTimerCheckPoint(master));
        } catch (MQBrokerException hasNoTimers) {
            return Optional.empty();
        }
    }

    private void takeTimerCheckpoint(TimerCheckpoint theirs) {
        TimerMessageStore timer = broker.getTimerMessageStore();
        // A slave that acts as master has a progress of its own.
        if (!timer.isShouldRunningDequeue()) {
            TimerCheckpoint own = broker.getTimerCheckpoint();
            // The scheduler reads both as one fact.
            synchronized (timer) {
                own.setMasterTimerQueueOffset(theirs.getMasterTimerQueueOffset());
                own.setLastReadTimeMs(theirs.getLastReadTimeMs());
                // Or the timer's next flush would put its own time back.
                timer.syncLastReadTimeMs();
            }
            own.getDataVersion().assignNewOne(theirs.getDataVersion());
        }
    }

    boolean hasTimers() {
        return broker.getMessageStoreConfig().isTimerWheelEnable()
                && broker.getMessageStore().getTimerMessageStore() != null;
    }

    TimerMetrics.TimerMetricsSerializeWrapper timerMetricsOf(String master) throws Exception {
        return broker.getBrokerOuterAPI().getTimerMetrics(master);
    }

    void takeTimerMetrics(TimerMetrics.TimerMetricsSerializeWrapper theirs) {
        TimerMetrics metrics = broker.getMessageStore().getTimerMessageStore().getTimerMetrics();
        if (!metrics.getDataVersion().equals(theirs.getDataVersion())) {
            metrics.getTimingCount().putAll(theirs.getTimingCount());
            metrics.getTimingCount().keySet().retainAll(theirs.getTimingCount().keySet());
            metrics.getDataVersion().assignNewOne(theirs.getDataVersion());
            metrics.persist();
        }
    }
}
