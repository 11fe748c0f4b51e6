package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.MessageKind;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.truncated.ResendTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;

/** Stores resent messages on the master, under the acknowledgement rule of any other send. For one thread. */
public final class ResendReceiver implements ResendTarget {
    /** Shorter than a role switch waits for writes to end. */
    private static final long CONFIRM_WITHIN_MS = 4_000;

    private static final int READ_AND_WRITE = PermName.PERM_READ | PermName.PERM_WRITE;
    /** Trying again would not help, and must not hold up the other messages. */
    private static final Set<PutMessageStatus> REJECTIONS = EnumSet.of(
            PutMessageStatus.MESSAGE_ILLEGAL, PutMessageStatus.PROPERTIES_SIZE_EXCEEDED,
            PutMessageStatus.WHEEL_TIMER_MSG_ILLEGAL, PutMessageStatus.WHEEL_TIMER_NOT_ENABLE);

    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final ResentMessages messages;
    private final DuplicateSearch duplicates;

    public ResendReceiver(BrokerController broker) {
        this.broker = broker;
        store = StoreInternals.innermost(broker.getMessageStore());
        messages = new ResentMessages(broker);
        duplicates = new DuplicateSearch(store, messages::queueOf);
    }

    @Override
    public Receipt check(long masterOffset, List<LogRecord> batch) throws IOException {
        if (ReplicatedQueues.isIndexingKeys(store)) {
            throw new IOException("it is still restoring the message index, by which it finds duplicates");
        }
        long logEnd = store.getMaxPhyOffset();
        Map<LogRecord, Long> present = duplicates.find(masterOffset, batch);
        // With all-ack a failover would truncate an unconfirmed copy as harmless.
        if (store.getMessageStoreConfig().isAllAckInSyncStateSet()
                && present.values().stream().anyMatch(end -> end > store.getConfirmOffset())) {
            throw new IOException("its slaves have not confirmed the previous batch yet");
        }
        long nowWallMs = System.currentTimeMillis();
        List<Outcome> outcomes = new ArrayList<>();
        String rejection = "";
        for (LogRecord record : batch) {
            if (present.containsKey(record)) {
                outcomes.add(Outcome.PRESENT);
            } else if (record.kind() == MessageKind.RECALL && record.dueWallMs(messages::delayMsOfLevel) <= nowWallMs) {
                outcomes.add(Outcome.OBSOLETE);
            } else {
                Optional<String> reason = rejection(record, nowWallMs);
                outcomes.add(reason.isPresent() ? Outcome.REJECTED : Outcome.MISSING);
                rejection = reason.orElse(rejection);
            }
        }
        return new Receipt(logEnd, outcomes, rejection);
    }

    private Optional<String> rejection(LogRecord record, long nowWallMs) {
        TopicConfig topic = broker.getTopicConfigManager().selectTopicConfig(record.topic());
        long keptMs = AgentStoreConfig.retentionOf(store).toMillis();
        if (record.kind() == MessageKind.INTERNAL) {
            return Optional.of("a record that a broker wrote for itself cannot be resent");
        } else if (!PermName.isWriteable(broker.getBrokerConfig().getBrokerPermission())) {
            return Optional.of("the master's brokerPermission forbids writes; allow them and resend again");
        } else if (topic == null && !isSentBack(record)) {
            return Optional.of(
                    "the topic " + record.topic() + " does not exist on the master; create it and resend again");
        } else if (topic != null && !PermName.isWriteable(topic.getPerm())) {
            return Optional.of("the topic " + record.topic() + " is not writable; allow writes and resend again");
        } else if (record.isHalf() && nowWallMs - record.bornWallMs() > keptMs) {
            return Optional.of(
                    "RocketMQ would discard a half message that is older than fileReservedTime; export it instead");
        }
        return Optional.empty();
    }

    /** The broker creates the topics of these messages on demand. */
    private static boolean isSentBack(LogRecord record) {
        return record.kind() == MessageKind.RETRY || record.kind() == MessageKind.DEAD_LETTER;
    }

    @Override
    public Receipt store(long masterOffset, List<LogRecord> batch) throws IOException, InterruptedException {
        Receipt before = check(masterOffset, batch);
        Map<Integer, Future<PutMessageResult>> puts = new TreeMap<>();
        for (int i = 0; i < batch.size(); i++) {
            if (before.outcomes().get(i) == Outcome.MISSING) {
                puts.put(i, put(masterOffset, batch.get(i)));
            }
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CONFIRM_WITHIN_MS);
        List<Outcome> outcomes = new ArrayList<>(before.outcomes());
        String rejection = before.rejection();
        for (Map.Entry<Integer, Future<PutMessageResult>> put : puts.entrySet()) {
            PutMessageStatus status = await(put.getValue(), deadline);
            if (REJECTIONS.contains(status)) {
                rejection = "the master rejects a message of "
                        + batch.get(put.getKey()).topic() + " with " + status + "; export it instead";
            } else if (status != PutMessageStatus.PUT_OK) {
                throw new IOException("its store reports " + status);
            }
            outcomes.set(put.getKey(), status == PutMessageStatus.PUT_OK ? Outcome.STORED : Outcome.REJECTED);
        }
        return new Receipt(before.logEnd(), outcomes, rejection);
    }

    private Future<PutMessageResult> put(long masterOffset, LogRecord record) throws IOException {
        if (isSentBack(record)
                && broker.getTopicConfigManager().selectTopicConfig(record.topic()) == null
                && broker.getTopicConfigManager()
                                .createTopicInSendMessageBackMethod(record.topic(), 1, READ_AND_WRITE, 0)
                        == null) {
            throw new IOException("it cannot create the topic " + record.topic());
        }
        if (!duplicates.wouldFindNextAppend(masterOffset)) {
            throw new IOException("its commit log has changed too much since the batch was prepared");
        }
        return broker.getMessageStore().asyncPutMessage(messages.of(record, System.currentTimeMillis()));
    }

    private static PutMessageStatus await(Future<PutMessageResult> put, long deadlineNanos)
            throws IOException, InterruptedException {
        try {
            return put.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .getPutMessageStatus();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("its store did not confirm a message: " + e, e);
        }
    }
}
