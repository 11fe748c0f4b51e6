package io.mqcontroller.agent.services.transactions;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.common.message.MessageExt;
import org.jspecify.annotations.NullMarked;

/** Reads which half messages are committed or rolled back, for one pass over a range of their queue. */
@NullMarked
final class Outcomes {
    private static final int BATCH = 32;

    private final TransactionalMessageBridge queues;
    private final long from;
    private final long end;
    private final BitSet ended = new BitSet();

    /** Outcomes that came after their half message was copied. */
    private final Set<Long> late = new HashSet<>();

    private final List<Entry> entries = new ArrayList<>();
    private long next;

    /** @param lastHalf the highest offset that the record at this position names */
    private record Entry(long position, long lastHalf) {}

    /** @param position of the first record of outcomes that can name a half message of the range */
    Outcomes(TransactionalMessageBridge queues, long position, long from, long end) {
        this.queues = queues;
        this.from = from;
        this.end = end;
        next = position;
    }

    /** Reads further records only as long as they lack this half message. */
    boolean hasEnded(long half) {
        while (!isKnown(half)) {
            if (!readMore()) {
                return false;
            }
        }
        return true;
    }

    private boolean isKnown(long half) {
        return half < from ? late.contains(half) : half < end && ended.get((int) (half - from));
    }

    private boolean readMore() {
        PullResult read = queues.getOpMessage(HalfMessages.QUEUE, next, BATCH);
        if (read == null || read.getNextBeginOffset() <= next) {
            return false;
        }
        Objects.requireNonNullElse(read.getMsgFoundList(), List.<MessageExt>of())
                .forEach(this::add);
        next = read.getNextBeginOffset();
        return true;
    }

    private void add(MessageExt record) {
        if (record.getBody() == null || !TransactionalMessageUtil.REMOVE_TAG.equals(record.getTags())) {
            return;
        }
        long last = -1;
        for (String text : new String(record.getBody(), StandardCharsets.UTF_8)
                .split(TransactionalMessageUtil.OFFSET_SEPARATOR, -1)) {
            long half = HalfMessages.numberIn(text, -1);
            last = Math.max(last, half);
            if (half >= from && half < end) {
                ended.set((int) (half - from));
            } else if (half >= 0 && half < from) {
                late.add(half);
            }
        }
        entries.add(new Entry(record.getQueueOffset(), last));
    }

    /** The position from which a pass that begins at this half message must read. */
    long neededFrom(long half) {
        // Without open transactions, the records of late outcomes would never be passed.
        boolean more = true;
        while (more && (entries.isEmpty() || entries.get(entries.size() - 1).lastHalf() < half)) {
            more = readMore();
        }
        return entries.stream()
                .filter(entry -> entry.lastHalf() >= half)
                .mapToLong(Entry::position)
                .findFirst()
                .orElse(next);
    }
}
