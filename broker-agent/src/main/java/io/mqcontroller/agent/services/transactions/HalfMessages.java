package io.mqcontroller.agent.services.transactions;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.config.AgentStoreConfig;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.PutMessageResult;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes one master's passes over the queue of half messages, in RocketMQ's formats. A pass appends a copy of each open transaction, asks a
 * producer about that copy, and moves past the original.
 *
 * <p>Offsets bound a pass, and only counted checks discard a transaction. The time of day merely protects a new transaction from a
 * check, so a wrong clock can neither stop the checks nor use them up. For one thread.
 */
@NullMarked
final class HalfMessages {
    /** RocketMQ writes all half messages and outcomes to this queue of their topics. */
    static final int QUEUE = 0;

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Bounds the memory of a pass. */
    private static final int MAX_PASS = 1 << 26;

    /** A pass that a role change ends is repeated from its last saved position. */
    private static final int SAVE_EVERY_COPIES = 1_000;

    /** The format's limit, less the checksum that the store may add. */
    private static final int MAX_PROPERTY_BYTES = Short.MAX_VALUE - 64;

    private final BrokerController broker;
    private final TransactionalMessageBridge queues;
    private final LongSupplier wallMs;
    private final MessageQueue halves;
    private final MessageQueue outcomeRecords;

    /** The counted checks of the half messages that the store accepts no copy of, by offset. */
    private final Map<Long, Long> checksInPlace = new HashMap<>();

    private enum Step {
        /** The transaction has ended, or continues as a copy. */
        PASSED,
        /** The transaction is open, and has no copy. */
        KEPT,
        /** The transaction is too new for a check, and so are all later ones. */
        TOO_NEW
    }

    HalfMessages(BrokerController broker, LongSupplier wallMs) {
        this.broker = broker;
        this.wallMs = wallMs;
        queues = new TransactionalMessageBridge(broker, broker.getMessageStore());
        String name = broker.getBrokerConfig().getBrokerName();
        halves = new MessageQueue(TransactionalMessageUtil.buildHalfTopic(), name, QUEUE);
        outcomeRecords = new MessageQueue(TransactionalMessageUtil.buildOpTopic(), name, QUEUE);
    }

    /**
     * @param counts is told the producer group of each check, and returns whether that check counts
     * @param isMaster once it is false, the pass ends and saves nothing
     */
    void check(Predicate<String> counts, BooleanSupplier isMaster) {
        long from = Math.max(0, queues.fetchConsumeOffset(halves));
        PullResult first = queues.getHalfMessage(QUEUE, from, 1);
        long end = first == null ? from : Math.min(first.getMaxOffset(), from + MAX_PASS);
        Outcomes outcomes = new Outcomes(queues, Math.max(0, queues.fetchConsumeOffset(outcomeRecords)), from, end);
        long kept = Long.MAX_VALUE;
        long at = from;
        for (int copies = 0; at < end && isMaster.getAsBoolean(); ) {
            if (outcomes.hasEnded(at)) {
                at++;
                continue;
            }
            PullResult read = queues.getHalfMessage(QUEUE, at, 1);
            if (read == null || read.getNextBeginOffset() <= at) {
                break;
            }
            List<MessageExt> found = Objects.requireNonNullElse(read.getMsgFoundList(), List.of());
            Step step = found.isEmpty() ? Step.PASSED : visit(found.get(0), outcomes, counts, kept < at);
            if (step == Step.TOO_NEW) {
                break;
            } else if (step == Step.KEPT) {
                kept = Math.min(kept, at);
            } else if (kept < at && !found.isEmpty()) {
                // The next pass begins before this half message again, and must not take it for open.
                recordAsEnded(at);
            }
            at = read.getNextBeginOffset();
            if (++copies % SAVE_EVERY_COPIES == 0 && isMaster.getAsBoolean()) {
                advance(halves, Math.min(kept, at));
            }
        }
        if (isMaster.getAsBoolean()) {
            long position = Math.min(kept, at);
            advance(halves, position);
            advance(outcomeRecords, outcomes.neededFrom(position));
            checksInPlace.keySet().removeIf(offset -> offset < position);
        }
    }

    private void recordAsEnded(long offset) {
        MessageExt half = new MessageExt();
        half.setQueueId(QUEUE);
        half.setQueueOffset(offset);
        broker.getTransactionalMessageService().deletePrepareMessage(half);
    }

    private void advance(MessageQueue queue, long position) {
        if (position > Math.max(0, queues.fetchConsumeOffset(queue))) {
            queues.updateConsumeOffset(queue, position);
        }
    }

    /** @param held whether an earlier half message holds the position back */
    private Step visit(MessageExt half, Outcomes outcomes, Predicate<String> counts, boolean held) {
        long original = numberIn(half.getProperty(MessageConst.PROPERTY_TRANSACTION_PREPARED_QUEUE_OFFSET), -1);
        if (original >= 0 && outcomes.hasEnded(original)) {
            return Step.PASSED;
        }
        String checks = half.getProperty(MessageConst.PROPERTY_TRANSACTION_CHECK_TIMES);
        if (checks == null) {
            long nowMs = wallMs.getAsLong();
            long immunitySeconds = numberIn(half.getProperty(MessageConst.PROPERTY_CHECK_IMMUNITY_TIME_IN_SECONDS), -1);
            if (immunitySeconds >= 0) {
                // The producer has chosen the time of the first check, and its own clock tells when the transaction
                // began.
                if (nowMs - half.getBornTimestamp() <= 1_000 * Math.min(immunitySeconds, retentionMs() / 1_000)) {
                    // This copy names its original, so recording that one as ended would end the copy too.
                    return held || append(queues.renewImmunityHalfMessageInner(half)) == null ? Step.KEPT : Step.PASSED;
                }
            } else if (half.getStoreTimestamp() <= nowMs
                    && nowMs - half.getStoreTimestamp()
                            < broker.getBrokerConfig().getTransactionTimeOut()) {
                return Step.TOO_NEW;
            }
        }
        return ask(half, checksInPlace.getOrDefault(half.getQueueOffset(), numberIn(checks, 0)), counts);
    }

    private Step ask(MessageExt half, long earlierChecks, Predicate<String> counts) {
        String group = half.getProperty(MessageConst.PROPERTY_PRODUCER_GROUP);
        boolean counted = counts.test(Objects.requireNonNullElse(group, ""));
        if (counted && earlierChecks >= maxChecks()) {
            broker.getTransactionalMessageCheckListener().resolveDiscardMsg(half);
            return Step.PASSED;
        }
        long checks = earlierChecks + (counted ? 1 : 0);
        Map<String, String> stored = new HashMap<>(half.getProperties());
        MessageAccessor.putProperty(half, MessageConst.PROPERTY_TRANSACTION_CHECK_TIMES, Long.toString(checks));
        AppendMessageResult copy = append(queues.renewHalfMessageInner(half));
        if (copy != null) {
            half.setQueueOffset(copy.getLogicsOffset());
            half.setCommitLogOffset(copy.getWroteOffset());
            half.setMsgId(copy.getMsgId());
        } else {
            // The count may be what makes the properties too long.
            MessageAccessor.setProperties(half, stored);
            if (checksInPlace.put(half.getQueueOffset(), checks) == null) {
                LOG.warn(
                        "agent: the store rejects a copy of the half message {}, so it is checked in place",
                        half.getMsgId());
            }
        }
        broker.getTransactionalMessageCheckListener().resolveHalfMsg(half);
        return copy != null ? Step.PASSED : Step.KEPT;
    }

    /** RocketMQ also discards a transaction that is older than the retention time. Counted checks prove that age without a clock. */
    private long maxChecks() {
        BrokerConfig config = broker.getBrokerConfig();
        return Math.min(
                config.getTransactionCheckMax(), 1 + retentionMs() / Math.max(1, config.getTransactionCheckInterval()));
    }

    private long retentionMs() {
        return Math.max(
                3_600_000,
                AgentStoreConfig.retentionOf(StoreInternals.innermost(broker.getMessageStore()))
                        .toMillis());
    }

    /** Returns null if the store cannot take this message. Other rejections are retried while this broker is master. */
    private @Nullable AppendMessageResult append(MessageExtBrokerInner copy) {
        // The store's rejection would be reported as a loss.
        if (copy.getPropertiesString().getBytes(StandardCharsets.UTF_8).length > MAX_PROPERTY_BYTES) {
            return null;
        }
        PutMessageResult result = queues.putMessageReturnResult(copy);
        AppendMessageResult appended = result == null ? null : result.getAppendMessageResult();
        return appended != null && appended.isOk() && appended.getWroteOffset() >= 0 ? appended : null;
    }

    static long numberIn(@Nullable String text, long otherwise) {
        try {
            return text == null || text.isEmpty() ? otherwise : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }
}
