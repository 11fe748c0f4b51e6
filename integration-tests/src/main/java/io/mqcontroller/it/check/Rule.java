package io.mqcontroller.it.check;

import java.util.List;
import java.util.Locale;

/** Names what can go wrong with messages. Each test lists the rules that its faults and settings leave in force. */
public enum Rule {
    /** The application got an exception, or another status than {@code SEND_OK}. */
    FAILED_SEND,
    /** An acknowledged message did not reach a consumer group, or is no longer stored (C8). */
    LOST,
    /** A consumer group processed a message more than once. */
    REPEATED,
    /** An ordered message was first processed after a later one of its queue. */
    REORDERED,
    /** Two orderly consumers were processing messages of one queue. */
    HELD_CONCURRENTLY,
    /** A message was delivered that was rolled back, deleted or never sent. */
    PHANTOM,
    /** A message is stored although the broker rejected it. */
    REJECTED_AND_STORED,
    /** An offset of a queue is missing, was used twice, or has moved back. */
    WRONG_OFFSET,
    /** A delayed message was delivered before it was due by any clock that a broker had at the time. */
    EARLY,
    /** A delivery was a minute overdue while the groups were ok. */
    OVERDUE,
    /** Brokers took turns at acknowledging more often than the master changed (C19). */
    TWO_MASTERS,
    /** A master's acknowledgement arrived after one of a newer master, or the newest master acknowledged nothing. */
    STALE_MASTER,
    /** An epoch had two masters, or came back (C1, C2). */
    EPOCH_CONFLICT,
    /** An electable slave of a group that is ok would deliver something else than its master. */
    DIVERGED;

    /** What the reference application can see of an event. */
    public static final List<Rule> DELIVERY =
            List.of(FAILED_SEND, LOST, REPEATED, REORDERED, HELD_CONCURRENTLY, PHANTOM);

    /** What a reading of one broker group's topic can show. */
    public static final List<Rule> STORAGE = List.of(LOST, REJECTED_AND_STORED, WRONG_OFFSET);

    /** What direct sends show of a split-brain, however late their responses arrive. */
    public static final List<Rule> SPLIT_BRAIN = List.of(TWO_MASTERS, EPOCH_CONFLICT);

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
