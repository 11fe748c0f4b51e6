package io.mqcontroller.agent.health;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the oldest open transaction whose check is due and whose producer is connected, and the transactions that are given up. A check
 * appends the half message again, so each one should be passed within {@code transactionTimeOut} plus {@code transactionCheckInterval}.
 */
@NullMarked
final class TransactionWatch implements ServiceWatch {
    private static final int MAX_MESSAGES = 256;

    /** Longer properties may leave no room for those that a copy adds. */
    private static final int MAX_COPIED_PROPERTY_BYTES = Short.MAX_VALUE - 256;

    private final BrokerController broker;
    private final DropCounter drops;
    private final ServiceQueue halves;
    private final ServiceQueue outcomes;
    private final ServiceQueue discarded;
    private final Head head = new Head();

    /** The deleted half messages before it are reported. */
    private long reportedUntil;

    private long discardedEnd = Long.MAX_VALUE;

    TransactionWatch(BrokerController broker, MessageStore store, DropCounter drops) {
        this.broker = broker;
        this.drops = drops;
        halves = new ServiceQueue(store, TransactionalMessageUtil.buildHalfTopic(), 0);
        outcomes = new ServiceQueue(store, TransactionalMessageUtil.buildOpTopic(), 0);
        discarded = new ServiceQueue(store, TopicValidator.RMQ_SYS_TRANS_CHECK_MAX_TIME_TOPIC, 0);
    }

    @Override
    public void follow(long nowWallMs) {
        head.forget();
        reportedUntil = 0;
        discardedEnd = discarded.end();
    }

    @Override
    public long overdueMs(long nowWallMs) {
        reportDiscarded();
        long begin = halves.begin();
        long position = positionIn(halves);
        if (position >= 0) {
            reportDeleted(Math.max(position, reportedUntil), begin);
        }
        long next = Math.max(position, begin);
        Optional<CqUnit> first = halves.entry(next);
        if (first.isEmpty()) {
            return 0;
        }
        BrokerConfig config = broker.getBrokerConfig();
        long dueIfStoredByMs = nowWallMs - config.getTransactionTimeOut() - config.getTransactionCheckInterval();
        long headSinceMs = head.sinceMs(next, halves.storedMs(first.get()), nowWallMs);
        if (headSinceMs >= dueIfStoredByMs
                || first.flatMap(halves::header)
                        .filter(TransactionWatch::isCheckedInPlace)
                        .isPresent()) {
            return 0;
        }
        return firstAwaited(next)
                .map(halves::storedMs)
                .map(storedMs -> dueIfStoredByMs - (storedMs < 0 || storedMs > nowWallMs ? headSinceMs : storedMs))
                .orElse(0L);
    }

    /** The first open transaction of a connected producer. The first one that is not examined counts as such. */
    private Optional<CqUnit> firstAwaited(long from) {
        NavigableSet<Long> ended = ended(from, from + MAX_MESSAGES);
        for (long position = from; position < from + MAX_MESSAGES; position++) {
            Optional<CqUnit> entry = halves.entry(position);
            if (entry.isEmpty()
                    || (!ended.contains(position)
                            && entry.flatMap(halves::header)
                                    .filter(this::hasProducer)
                                    .isPresent())) {
                return entry;
            }
        }
        return halves.entry(from + MAX_MESSAGES);
    }

    /** The position stays at such a message while the checks continue, so it says nothing about them. */
    private static boolean isCheckedInPlace(MessageExt half) {
        return MessageDecoder.messageProperties2String(half.getProperties()).getBytes(StandardCharsets.UTF_8).length
                > MAX_COPIED_PROPERTY_BYTES;
    }

    private boolean hasProducer(MessageExt half) {
        String group = half.getProperty(MessageConst.PROPERTY_PRODUCER_GROUP);
        return group != null && broker.getProducerManager().groupOnline(group);
    }

    /** The half messages in this range that the next outcomes name. */
    private NavigableSet<Long> ended(long from, long to) {
        NavigableSet<Long> ended = new TreeSet<>();
        long first = Math.max(positionIn(outcomes), outcomes.begin());
        for (long position = first; position < Math.min(outcomes.end(), first + MAX_MESSAGES); position++) {
            outcomes
                    .entry(position)
                    .map(entry -> outcomes.store().lookMessageByOffset(entry.getPos(), entry.getSize()))
                    .map(MessageExt::getBody)
                    .stream()
                    .flatMap(body -> Arrays.stream(
                            new String(body, StandardCharsets.UTF_8).split(TransactionalMessageUtil.OFFSET_SEPARATOR)))
                    .filter(offset -> !offset.isEmpty()
                            && offset.length() < 19
                            && offset.chars().allMatch(Character::isDigit))
                    .map(Long::valueOf)
                    .filter(offset -> offset >= from && offset < to)
                    .forEach(ended::add);
        }
        return ended;
    }

    private void reportDeleted(long from, long begin) {
        if (from < begin) {
            reportedUntil = begin;
            drops.add(
                    begin - from - ended(from, begin).size(),
                    "a transaction without a known outcome was deleted with its commit log file");
        }
    }

    /** A transaction is moved to this topic after its last check. */
    private void reportDiscarded() {
        long end = discarded.end();
        if (end > discardedEnd) {
            String ofGroup = discarded
                    .entry(end - 1)
                    .flatMap(discarded::header)
                    .map(half -> " of the producer group " + half.getProperty(MessageConst.PROPERTY_PRODUCER_GROUP))
                    .orElse("");
            drops.add(
                    end - discardedEnd,
                    "a transaction" + ofGroup + " had no outcome after its last check, and was moved to "
                            + discarded.topic());
        }
        discardedEnd = end;
    }

    private long positionIn(ServiceQueue queue) {
        return broker.getConsumerOffsetManager()
                .queryOffset(TransactionalMessageUtil.buildConsumerGroup(), queue.topic(), queue.id());
    }
}
