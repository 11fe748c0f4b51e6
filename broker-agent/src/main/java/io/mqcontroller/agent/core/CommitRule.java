package io.mqcontroller.agent.core;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides up to which offset a master's commit log is committed, and so may be acknowledged.
 *
 * @param members the replicas that a write waits for, with the master: the union of all SyncStateSets that may be effective
 * @param recorded the size of the SyncStateSet that the controllers have confirmed. A slave that is still joining does not count
 *     towards the minimum, because it could not be elected.
 * @param minimum {@code minInSyncReplicas}
 * @param withholds a replica outside the SyncStateSet may be electable, so nothing is committed, whatever the minimum
 */
@NullMarked
public record CommitRule(long master, Set<Long> members, int recorded, int minimum, boolean withholds) {
    /** Lies before every message. */
    public static final long NOTHING = -1;

    public CommitRule(long master, Set<Long> members, int recorded, int minimum) {
        this(master, members, recorded, minimum, false);
    }

    public CommitRule withholding(boolean changed) {
        return new CommitRule(master, members, recorded, minimum, changed);
    }

    public CommitRule withMinimum(int changed) {
        return changed == minimum ? this : new CommitRule(master, members, recorded, changed, withholds);
    }

    public boolean hasMinimum() {
        return recorded >= minimum && !withholds;
    }

    /**
     * Applies all-ack.
     *
     * @param confirmed the offset that each connected slave has confirmed, by its broker id
     */
    public long committedOffset(long logEnd, Map<Long, Long> confirmed) {
        if (!hasMinimum()) {
            return NOTHING;
        }
        long committed = logEnd;
        for (Long member : members) {
            if (member != master) {
                committed = Math.min(committed, confirmed.getOrDefault(member, NOTHING));
            }
        }
        return committed;
    }

    /** Applies {@code inSyncReplicas}, which asks for this many copies on any replicas. */
    public long committedOffset(long logEnd, Map<Long, Long> confirmed, int copies) {
        return hasMinimum() ? offsetWithCopies(copies, logEnd, confirmed.values()) : NOTHING;
    }

    /** The highest offset that has this many copies, the master's included. */
    static long offsetWithCopies(int copies, long logEnd, Collection<Long> slaveOffsets) {
        if (copies <= 1) {
            return logEnd;
        }
        return slaveOffsets.stream()
                .sorted(Comparator.reverseOrder())
                .skip(copies - 2L)
                .findFirst()
                .map(offset -> Math.min(offset, logEnd))
                .orElse(NOTHING);
    }
}
