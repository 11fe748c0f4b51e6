package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.metadata.MasterRequests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.DelayOffsetSerializeWrapper;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;

/** Copies the master's progress with delayed messages, and the smaller tables that RocketMQ copies as well. */
public final class ProgressTables {
    private final BrokerController broker;

    public ProgressTables(BrokerController broker) {
        this.broker = broker;
    }

    /** Says how far the master was with delayed and timed messages. */
    public record Reading(String delays, Optional<TimerCheckpoint> timers) {}

    /** For a master that does not send its progress with the offsets. */
    CompletableFuture<Reading> fetchFrom(MasterRequests master) {
        return delayOffsetsOf(master)
                .thenCompose(delays -> timerCheckpointOf(master).thenApply(timers -> new Reading(delays, timers)));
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

    private static CompletableFuture<String> delayOffsetsOf(MasterRequests master) {
        return master.fetch(RequestCode.GET_ALL_DELAY_OFFSET, body -> {
            String theirs = new String(body, StandardCharsets.UTF_8);
            if (theirs.isBlank()) {
                throw new IOException(master.address() + " returned no delay offsets; the local ones are kept");
            }
            return theirs;
        });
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

    /** A master without timers rejects the request. */
    private CompletableFuture<Optional<TimerCheckpoint>> timerCheckpointOf(MasterRequests master) {
        if (!hasTimers()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return master.send(
                RequestCode.GET_TIMER_CHECK_POINT,
                null,
                response -> response.getCode() == ResponseCode.SUCCESS
                        ? Optional.of(TimerCheckpoint.decode(ByteBuffer.wrap(response.getBody())))
                        : Optional.empty());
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

    public boolean hasTimers() {
        return broker.getMessageStoreConfig().isTimerWheelEnable()
                && broker.getMessageStore().getTimerMessageStore() != null;
    }

    public static CompletableFuture<TimerMetrics.TimerMetricsSerializeWrapper> timerMetricsOf(MasterRequests master) {
        return master.fetch(
                RequestCode.GET_TIMER_METRICS,
                body -> RemotingSerializable.decode(body, TimerMetrics.TimerMetricsSerializeWrapper.class));
    }

    public void takeTimerMetrics(TimerMetrics.TimerMetricsSerializeWrapper theirs) {
        TimerMetrics metrics = broker.getMessageStore().getTimerMessageStore().getTimerMetrics();
        if (!metrics.getDataVersion().equals(theirs.getDataVersion())) {
            metrics.getTimingCount().putAll(theirs.getTimingCount());
            metrics.getTimingCount().keySet().retainAll(theirs.getTimingCount().keySet());
            metrics.getDataVersion().assignNewOne(theirs.getDataVersion());
            metrics.persist();
        }
    }
}
