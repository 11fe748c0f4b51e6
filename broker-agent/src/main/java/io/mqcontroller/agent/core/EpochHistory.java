package io.mqcontroller.agent.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The epoch history of a broker's log: the offset at which each masterEpoch began. Two brokers compare their histories
 * to find where their logs part: at the end of the newest epoch that began at the same offset in both. So whatever is
 * written under an epoch must stand under that epoch and no other: an epoch without messages that goes on to name those
 * of its successor makes different messages pass for equal.
 */
public final class EpochHistory {
    /** The epoch of what was written before there were controllers, or under epochs that are forgotten. */
    public static final int BEFORE_CONTROLLERS = 0;

    /** RocketMQ can't begin to copy from a broker whose list is longer. */
    static final int LONGEST = 1000;

    /** So many epochs without a message are remembered at the beginning of a log. */
    static final int KEPT = 100;

    /** An epoch, and the offset of the first message written under it. */
    public record Start(int epoch, long offset) {}

    private EpochHistory() {}

    /**
     * What the history becomes when an epoch begins where the log ends, be it a master's own or the one that a slave is
     * sent.
     *
     * <p>What began there before, or further on, holds nothing: messages under it were cut off, or there were none. It
     * is forgotten; but at the beginning of the log, where it may be all that is common with a replica that wrote under
     * it, it stays, as an epoch that ends where it begins.
     *
     * @param known what has begun so far, in ascending order
     * @return the same if this epoch is known already, or an older one than what stands before it
     */
    public static List<Start> begin(List<Start> known, Start next) {
        if (known.contains(next)) {
            return known.stream().filter(start -> start.offset <= next.offset).toList();
        }
        List<Start> begun = new ArrayList<>(
                known.stream().filter(start -> start.offset < next.offset).toList());
        if (begun.isEmpty()) {
            List<Start> empty = known.stream()
                    .filter(start -> start.offset == next.offset && start.epoch < next.epoch)
                    .toList();
            begun.addAll(empty.subList(Math.max(0, empty.size() - KEPT), empty.size()));
        } else if (begun.get(begun.size() - 1).epoch >= next.epoch) {
            return known;
        }
        begun.add(next);
        return bounded(begun);
    }

    /**
     * What a slave's history becomes when copying begins: it ends with the epoch of the next message. RocketMQ sends the last batch
     * of an epoch under the name of the next one, so it never names an epoch of which the first batch is the last, too.
     *
     * @param logEnd where the slave's log ends, which is a beginning of its master's
     * @return nothing for an empty log: the master chooses where that begins
     */
    public static List<Start> beforeCopying(List<Start> known, long logEnd, List<Start> masters) {
        return logEnd == 0
                ? List.of()
                : at(masters, logEnd).map(next -> begin(known, next)).orElse(known);
    }

    /** The epochs that an empty slave takes from its master with the first one that it is sent. Their files may have expired. */
    public static List<Start> inherited(List<Start> masters, Start first) {
        return masters.subList(0, Math.max(0, masters.indexOf(first)));
    }

    /** Epochs that end after this offset are remembered although their files have expired. Half the list stays free for new ones. */
    public static long keptFrom(List<Start> known) {
        return known.size() <= LONGEST / 2 ? -1 : known.get(known.size() - LONGEST / 2).offset;
    }

    /** The epoch of the message at this offset, or of the one that will be there. */
    public static Optional<Start> at(List<Start> known, long offset) {
        return known.stream().filter(start -> start.offset <= offset).reduce((older, newer) -> newer);
    }

    /**
     * The history with its oldest epochs taken together, if there are too many: logs are compared by their messages
     * there.
     */
    private static List<Start> bounded(List<Start> starts) {
        if (starts.size() <= LONGEST) {
            return starts;
        }
        List<Start> newest = new ArrayList<>(List.of(new Start(BEFORE_CONTROLLERS, 0)));
        newest.addAll(starts.subList(starts.size() - LONGEST + 1, starts.size()));
        return newest;
    }

    /** Whether another epoch makes older ones forgotten. */
    public static boolean isFull(List<Start> known) {
        return known.size() >= LONGEST;
    }

    /**
     * How far two logs are the same by their epochs alone, as RocketMQ's slaves reckon: until the first of both ends of
     * the newest epoch that began at the same offset in both.
     *
     * @return empty if no epoch is common to them
     */
    public static Optional<Start> agreement(List<Start> mine, long myEnd, List<Start> theirs, long theirEnd) {
        for (int i = mine.size() - 1; i >= 0; i--) {
            int common = theirs.indexOf(mine.get(i));
            if (common >= 0) {
                long until = Math.min(endOf(mine, i, myEnd), endOf(theirs, common, theirEnd));
                return Optional.of(new Start(mine.get(i).epoch, until));
            }
        }
        return Optional.empty();
    }

    private static long endOf(List<Start> starts, int index, long logEnd) {
        return index + 1 < starts.size() ? starts.get(index + 1).offset : logEnd;
    }

    /**
     * The history with an entry for what was written before there were controllers, if the log holds such messages.
     * Without it they belong to no epoch, and RocketMQ can neither compare nor copy them.
     *
     * @param logBegin the first offset that exists
     */
    public static List<Start> withBeginning(List<Start> known, long logBegin, long logEnd) {
        long firstStart = known.isEmpty() ? logEnd : known.get(0).offset;
        if (firstStart <= logBegin) {
            return bounded(known);
        }
        List<Start> whole = new ArrayList<>(List.of(new Start(BEFORE_CONTROLLERS, 0)));
        whole.addAll(known);
        return bounded(whole);
    }
}
