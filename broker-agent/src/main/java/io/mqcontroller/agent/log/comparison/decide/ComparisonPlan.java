package io.mqcontroller.agent.log.comparison.decide;

import io.mqcontroller.proto.controller.LogOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans the comparison of a log: which part comes next, and when. New data is compared as it is confirmed, while it is still cached.
 * A slow pass then goes through the whole log, again and again. When a slave has joined, the bytes that it copied last come first,
 * and a part that an operator asks for comes before all; both are read faster.
 *
 * <p>{@link #next} names a part; the caller compares it and says {@link #done}. A part that is not done is named again.
 */
public final class ComparisonPlan {
    /** How much of the end of its log a slave compares first when it joins. */
    static final long JOIN_BYTES = 64L << 20;

    /** Older data may have left the page cache, so it is left to the pass. */
    static final long MAX_NEW_BYTES = 1L << 30;

    /** The pass was begun before a restart: the next one follows at once. */
    private static final long INTERRUPTED = Long.MIN_VALUE;

    /**
     * The speed of the comparison.
     *
     * @param bytesPerSecond in the background
     * @param soonBytesPerSecond for parts that are wanted soon
     * @param partBytes at most, compared in one go
     * @param leastPassMs a pass takes at least this long, so that a small log is not read without end
     */
    public record Pace(long bytesPerSecond, long soonBytesPerSecond, long partBytes, long leastPassMs) {
        public Pace {
            if (bytesPerSecond < 1 || soonBytesPerSecond < 1 || partBytes < 1) {
                throw new IllegalArgumentException("at least one byte");
            }
        }
    }

    /** A part of the log that is wanted soon; {@code order} 0: not by an operator. */
    private static final class UrgentPart {
        private final long order;
        private final long newestBytes;
        private ByteRange whole;
        private long position;

        UrgentPart(long order, long newestBytes) {
            this.order = order;
            this.newestBytes = newestBytes;
        }

        void begin(ByteRange log) {
            long from = newestBytes == 0 ? log.from() : Math.max(log.from(), log.to() - newestBytes);
            whole = new ByteRange(from, log.to());
            position = from;
        }
    }

    private final Pace pace;
    private final NewData newData = new NewData();
    private final Deque<UrgentPart> urgentParts = new ArrayDeque<>();
    private ByteRange log = ByteRange.NONE;
    private long position;
    private long passBeganMs = INTERRUPTED;
    /** Where the pass began, or continued after expiry had overtaken it twice. */
    private long passFrom;

    private int overtaken;
    private boolean passEnded;

    private boolean namedNew;
    private long nowMs;
    private long dueMs = Long.MIN_VALUE;
    private long wholePassEndedMs = Long.MIN_VALUE;
    private long newestOrder;
    private long orderDone;

    /** @param position where a pass was interrupted; 0: begin a new one */
    public ComparisonPlan(Pace pace, long position) {
        this.pace = Objects.requireNonNull(pace, "pace");
        this.position = position;
    }

    /** The replica has begun to follow a master. */
    public void onJoined(long nowMs) {
        urgentParts.removeIf(urgent -> urgent.order == 0);
        urgentParts.addLast(new UrgentPart(0, JOIN_BYTES));
        dueMs = nowMs;
    }

    /** Takes an order of an operator. Old orders come again and again. */
    public void onOrder(LogOrder order, long nowMs) {
        if (order.getOrder() > newestOrder) {
            newestOrder = order.getOrder();
            urgentParts.removeIf(urgent -> urgent.order != 0);
            urgentParts.addFirst(new UrgentPart(order.getOrder(), order.getNewestBytes()));
            dueMs = nowMs;
        }
    }

    /**
     * The part to compare now; empty: nothing before {@link #dueMs}.
     *
     * @param common what both logs have, and neither will change
     */
    public Optional<ByteRange> next(long nowMs, ByteRange common) {
        this.nowMs = nowMs;
        log = common;
        newData.follow(log, MAX_NEW_BYTES);
        namedNew = hasNew() && (nowMs < dueMs || urgentParts.isEmpty());
        if (namedNew) {
            return Optional.of(part(newData.uncompared(log)));
        }
        if (nowMs < dueMs) {
            return Optional.empty();
        }
        for (UrgentPart urgent = urgentParts.peekFirst(); urgent != null; urgent = urgentParts.peekFirst()) {
            if (urgent.whole == null) {
                urgent.begin(common);
            }
            ByteRange left = new ByteRange(urgent.position, urgent.whole.to()).and(common);
            if (!left.isEmpty()) {
                return Optional.of(part(left));
            }
            finish(urgentParts.removeFirst());
        }
        return nextOfPass(nowMs);
    }

    private boolean hasNew() {
        return newData.hasPart(log, pace.partBytes());
    }

    private Optional<ByteRange> nextOfPass(long nowMs) {
        if (passEnded || position == 0 || position >= log.to()) {
            passEnded = false;
            position = log.from();
            passFrom = position;
            passBeganMs = nowMs;
            overtaken = 0;
        } else if (position < log.from()) {
            // A pass that is slower than the log grows would only ever compare what is about to be deleted.
            position = ++overtaken > 1 ? log.from() + log.length() / 2 : log.from();
            passFrom = position;
        }
        if (position >= log.to()) {
            dueMs = nowMs + pace.leastPassMs();
            return Optional.empty();
        }
        return Optional.of(part(new ByteRange(position, log.to())));
    }

    private ByteRange part(ByteRange left) {
        long next = (left.from() / pace.partBytes() + 1) * pace.partBytes();
        return new ByteRange(left.from(), Math.min(left.to(), next));
    }

    private void finish(UrgentPart urgent) {
        orderDone = Math.max(orderDone, urgent.order);
    }

    /** This part, which {@link #next} has named, is equal now, or will not be compared again before its turn. */
    public void done(long nowMs, ByteRange part) {
        if (namedNew) {
            newData.onCompared(part);
            return;
        }
        UrgentPart urgent = urgentParts.peekFirst();
        if (urgent != null) {
            urgent.position = part.to();
            dueMs = nowMs + part.length() * 1_000 / pace.soonBytesPerSecond();
            if (urgent.position >= urgent.whole.to()) {
                finish(urgentParts.removeFirst());
            }
            return;
        }
        position = part.to();
        dueMs = nowMs + part.length() * 1_000 / pace.bytesPerSecond();
        if (position >= log.to()) {
            passEnded = true;
            if (passFrom <= log.from()) {
                wholePassEndedMs = nowMs;
            }
            if (passBeganMs != INTERRUPTED) {
                dueMs = Math.max(dueMs, passBeganMs + pace.leastPassMs());
            }
        }
    }

    /** Whether the replica has joined and is comparing the bytes that it copied last. */
    public boolean isJoining() {
        UrgentPart urgent = urgentParts.peekFirst();
        return urgent != null && urgent.order == 0;
    }

    /** When {@link #next} may have something. */
    public long dueMs() {
        return hasNew() ? nowMs : dueMs;
    }

    /** Where a pass is to go on after a restart. */
    public long position() {
        return position;
    }

    /** The newest order that was carried out; 0: none. */
    public long orderDone() {
        return orderDone;
    }

    /** The size of the pass, or the wanted part, that is being compared now, or was last. */
    public long totalBytes() {
        UrgentPart urgent = urgentParts.peekFirst();
        return urgent != null && urgent.whole != null ? urgent.whole.length() : log.length();
    }

    /** How much of {@link #totalBytes} the pass has compared. New data does not count, because it was read from the page cache. */
    public long comparedBytes() {
        UrgentPart urgent = urgentParts.peekFirst();
        if (urgent != null && urgent.whole != null) {
            return urgent.position - urgent.whole.from();
        }
        return new ByteRange(Math.min(passFrom, position), position).and(log).length();
    }

    /** The time since a pass in the background has last come to the end of the log; empty: none has yet. */
    public Optional<Long> wholePassMsAgo(long nowMs) {
        return wholePassEndedMs == Long.MIN_VALUE ? Optional.empty() : Optional.of(nowMs - wholePassEndedMs);
    }
}
