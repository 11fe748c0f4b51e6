package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.retention.Subscriptions.Cursor;
import io.mqcontroller.agent.services.progress.Pending;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageStore;

/**
 * Finds each consumer group's oldest unconsumed message, and later tells which of those messages have been deleted. It compares with the
 * last search, because a running consumer skips a deleted range immediately. So it does not matter what has deleted a file. For one thread.
 */
final class UnconsumedMessages {
    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final Subscriptions subscriptions;

    /** Where the groups that lag stood at the last search. */
    private List<Lag> lags = List.of();

    /** @param logPosition the cursor's message does not lie before it */
    private record Lag(Cursor cursor, long logPosition) {}

    /** Names the messages from a cursor up to an offset, which were deleted when the log came to begin at a position. */
    record Gap(Cursor from, long until, long logBegin) {
        long count() {
            return until - from.offset();
        }
    }

    UnconsumedMessages(BrokerController broker, DefaultMessageStore store) {
        this.broker = broker;
        this.store = store;
        subscriptions = new Subscriptions(broker);
    }

    /**
     * Returns the oldest message that a group has not read, or the oldest open transaction. Reads an entry of a queue for each group
     * that lags in it.
     *
     * @param logBegin as in the preceding call of {@link #takeDeleted}
     */
    Pending search(long logBegin) {
        // Read first: a message that is not in its queue yet lies behind it.
        Pending undispatched = Pending.undispatched(store);
        List<Lag> found = new ArrayList<>();
        subscriptions.forEach(cursor -> lagOf(cursor, logBegin).ifPresent(found::add));
        // After a deletion during the search, some of the new cursors may already be beyond the gap.
        if (lags.isEmpty() || store.getMinPhyOffset() <= logBegin) {
            lags = found;
        }
        return found.stream()
                .min(Comparator.comparingLong(Lag::logPosition))
                .map(lag -> new Pending(
                        lag.logPosition(),
                        "the consumer group " + lag.cursor().group() + ", which has not consumed the topic "
                                + lag.cursor().topic(),
                        0))
                .orElse(Pending.NONE)
                .orEarlier(openTransaction(logBegin))
                .orEarlier(undispatched);
    }

    /** The check of transactions reports their deletion itself. */
    private Pending openTransaction(long logBegin) {
        Cursor check = new Cursor(
                TransactionalMessageUtil.buildConsumerGroup(), TransactionalMessageUtil.buildHalfTopic(), 0, 0);
        return lagOf(check.at(Math.max(0, subscriptions.offsetOf(check))), logBegin)
                .map(lag -> new Pending(lag.logPosition(), "an open transaction", 0))
                .orElse(Pending.NONE);
    }

    private Optional<Lag> lagOf(Cursor cursor, long logBegin) {
        return entriesOf(cursor, logBegin).flatMap(queue -> {
            long next = queue.firstStored(cursor.offset());
            return next < queue.end()
                    ? Optional.of(new Lag(cursor.at(next), queue.logPositionAt(next)))
                    : Optional.empty();
        });
    }

    /** Returns the unconsumed messages before this log position that no earlier call has returned. */
    List<Gap> takeDeleted(long logBegin) {
        List<Gap> gaps = new ArrayList<>();
        List<Lag> remaining = new ArrayList<>(lags.size());
        for (Lag lag : lags) {
            Cursor cursor = lag.cursor();
            if (lag.logPosition() >= logBegin) {
                remaining.add(lag);
            } else if (subscriptions.isKnown(cursor.group())) {
                long until = entriesOf(cursor, logBegin)
                        .map(queue -> queue.firstStored(cursor.offset()))
                        .orElse(cursor.offset());
                // An offset at or beyond the gap's end proves nothing: the consumer may have skipped the gap.
                long present = subscriptions.offsetOf(cursor);
                long from = present < until ? Math.max(present, cursor.offset()) : cursor.offset();
                if (from < until && !isInOtherTier(cursor.at(from))) {
                    gaps.add(new Gap(cursor.at(from), until, logBegin));
                }
                remaining.add(new Lag(cursor.at(until), logBegin));
            }
        }
        lags = remaining;
        return gaps;
    }

    /** What the group still lacks of a gap, although it can read another replica. */
    Optional<Gap> remainderOf(Gap gap) {
        long next = Math.max(gap.from().offset(), subscriptions.offsetOf(gap.from()));
        return next < gap.until() && subscriptions.isKnown(gap.from().group())
                ? Optional.of(new Gap(gap.from().at(next), gap.until(), gap.logBegin()))
                : Optional.empty();
    }

    /** Tiered storage serves messages that the commit log no longer has. */
    private boolean isInOtherTier(Cursor cursor) {
        MessageStore outer = broker.getMessageStore();
        return outer.getClass().getSimpleName().equals("TieredMessageStore")
                && outer.getMinOffsetInQueue(cursor.topic(), cursor.queue()) <= cursor.offset();
    }

    private Optional<QueueEntries> entriesOf(Cursor cursor, long logBegin) {
        return QueueEntries.of(store, cursor.topic(), cursor.queue(), logBegin);
    }
}
