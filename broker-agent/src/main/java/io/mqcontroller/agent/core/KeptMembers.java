package io.mqcontroller.agent.core;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Tracks the slaves that an election has kept in the SyncStateSet, until each has confirmed the new master's log or has left the set. One
 * instance serves one masterEpoch.
 *
 * <p>Such a slave has every acknowledged message and can be elected, but may lack the end of this log. Meanwhile the master therefore
 * serves neither writes nor consumers. {@link Evictions} would take the slave for one that has lost its connection.
 */
@NullMarked
final class KeptMembers {

    /** Consumers wait this long at most. A slower slave loses little, because it then joins like any other. */
    private static final long START_MS = 1_000;

    /** Once the other members reach the minimum. Less than their join would have taken. */
    private static final long DISPENSABLE_MS = 50;

    private final SharedState shared;
    private final SortedSet<Long> awaited;
    private long deadlineMs;

    KeptMembers(SharedState shared, Set<Long> firstMembers) {
        this.shared = shared;
        awaited = new TreeSet<>(firstMembers);
        awaited.remove(shared.brokerId);
        deadlineMs = shared.nowMs + START_MS;
    }

    boolean awaitsAny() {
        return !awaited.isEmpty();
    }

    boolean awaits(long slave) {
        return awaited.contains(slave);
    }

    /** These replicas without the awaited ones. */
    SortedSet<Long> presentOf(Set<Long> replicas) {
        SortedSet<Long> present = new TreeSet<>(replicas);
        present.removeAll(awaited);
        return present;
    }

    /** @param arrived the slaves that have confirmed the log */
    void observe(Set<Long> members, Set<Long> arrived) {
        awaited.retainAll(members);
        awaited.removeAll(arrived);
        if (areDispensableIn(members)) {
            deadlineMs = Math.min(deadlineMs, shared.nowMs + DISPENSABLE_MS);
        }
    }

    boolean areDispensableIn(Set<Long> members) {
        return presentOf(members).size() >= shared.report.minInSyncReplicas();
    }

    /** When an awaited slave leaves the set. */
    long leaveDueMs(long slave) {
        return shared.isAlive(slave) ? deadlineMs : SharedState.NEVER;
    }
}
