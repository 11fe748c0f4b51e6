package io.mqcontroller.agent.metadata.offsets;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.jspecify.annotations.NullMarked;

/**
 * Carries a master's progress with delayed and timed messages in the fields of its response with consumer offsets. That saves three round
 * trips while a switchover pauses writes.
 *
 * @param logEnd covers all messages that the offsets and the progress count as written
 * @param promotedEpoch see {@link io.mqcontroller.agent.metadata.offsets.OffsetFollower.Reading}
 */
@NullMarked
record MasterProgress(String delayOffsets, Optional<TimerCheckpoint> timer, long logEnd, int promotedEpoch) {
    private static final String DELAY_OFFSETS = "delayOffsets";
    private static final String TIMER = "timerCheckpoint";
    private static final String LOG_END = "logEnd";
    private static final String PROMOTED_EPOCH = "promotedEpoch";

    /** To be called after the offsets were read. The end of the log is read last, and includes the write buffer. */
    static MasterProgress of(BrokerController master, int promotedEpoch) {
        return new MasterProgress(
                master.getScheduleMessageService().encode(),
                Optional.ofNullable(master.getTimerCheckpoint())
                        .map(live -> TimerCheckpoint.decode(
                                ByteBuffer.wrap(TimerCheckpoint.encode(live).array()))),
                master.getMessageStore().getCommitLog().getMappedFileQueue().getMaxWrotePosition(),
                promotedEpoch);
    }

    void addTo(RemotingCommand response) {
        response.addExtField(DELAY_OFFSETS, delayOffsets);
        if (timer.isPresent()) {
            response.addExtField(
                    TIMER,
                    Base64.getEncoder()
                            .encodeToString(TimerCheckpoint.encode(timer.get()).array()));
        }
        response.addExtField(LOG_END, Long.toString(logEnd));
        response.addExtField(PROMOTED_EPOCH, Integer.toString(promotedEpoch));
    }

    static MasterProgress in(RemotingCommand response) throws IOException {
        Map<String, String> fields = response.getExtFields() == null ? Map.of() : response.getExtFields();
        return new MasterProgress(
                required(fields, DELAY_OFFSETS),
                Optional.ofNullable(fields.get(TIMER))
                        .map(text -> TimerCheckpoint.decode(
                                ByteBuffer.wrap(Base64.getDecoder().decode(text)))),
                Long.parseLong(required(fields, LOG_END)),
                Integer.parseInt(required(fields, PROMOTED_EPOCH)));
    }

    private static String required(Map<String, String> fields, String name) throws IOException {
        String value = fields.getOrDefault(name, "");
        if (value.isBlank()) {
            throw new IOException("the master's response has no " + name + "; upgrade its agent to 0.7.0 or later");
        }
        return value;
    }
}
