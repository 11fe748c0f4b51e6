package io.mqcontroller.agent.core.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Tracks which revision of one table each slave has stored, and which revisions clients wait for, during one term of a master. */
@NullMarked
final class TableProgress {
    private final SortedMap<Long, Long> stored = new TreeMap<>();
    private final NavigableMap<Long, Awaited> awaited = new TreeMap<>();

    /** The oldest awaited revision that each slave lacks. It stays here after its client has given up. */
    private final SortedMap<Long, Awaited> oldestLacked = new TreeMap<>();

    /** The newest revision that every awaited slave had when a client waited for it. A slave must have it to join. */
    private long promised;

    private long atLastCheck;
    private long beforeLastCheck;
    private long handOver = SlaveLedger.NO_REVISION;

    private record Awaited(long revision, long sinceMs, SortedSet<Long> tickets) {}

    void onStored(long slave, long revision) {
        stored.put(slave, revision);
    }

    void onChecked(long revision) {
        beforeLastCheck = atLastCheck;
        atLastCheck = revision;
    }

    void handOverAt(long revision) {
        handOver = revision;
    }

    boolean hasHandOver(long slave) {
        return storedBy(slave) >= handOver;
    }

    /** Whether this slave has what the table held a moment ago. */
    boolean keepsUp(long slave) {
        return storedBy(slave) >= beforeLastCheck;
    }

    boolean hasPromised(long slave) {
        return storedBy(slave) >= promised;
    }

    long lagMs(long slave, long nowMs) {
        Awaited oldest = oldestLacked.get(slave);
        return oldest == null ? 0 : nowMs - oldest.sinceMs();
    }

    private long storedBy(long slave) {
        return stored.getOrDefault(slave, SlaveLedger.NO_REVISION);
    }

    void await(long revision, long ticket, long nowMs) {
        awaited.computeIfAbsent(revision, same -> new Awaited(revision, nowMs, new TreeSet<>()))
                .tickets()
                .add(ticket);
    }

    void abandon(long revision, long ticket) {
        Awaited entry = awaited.get(revision);
        if (entry != null && entry.tickets().remove(ticket) && entry.tickets().isEmpty()) {
            awaited.remove(revision);
        }
    }

    boolean isIdle() {
        return awaited.isEmpty() && oldestLacked.isEmpty();
    }

    /** Returns the tickets whose revisions all of these slaves have now. */
    List<Long> release(SortedSet<Long> slaves) {
        long common = Long.MAX_VALUE;
        oldestLacked.keySet().retainAll(slaves);
        for (long slave : slaves) {
            common = Math.min(common, storedBy(slave));
            trackLag(slave);
        }
        List<Long> released = new ArrayList<>();
        while (!awaited.isEmpty() && awaited.firstKey() <= common) {
            Awaited first = awaited.pollFirstEntry().getValue();
            promised = Math.max(promised, first.revision());
            released.addAll(first.tickets());
        }
        return released;
    }

    private void trackLag(long slave) {
        Awaited oldest = oldestLacked.get(slave);
        if (oldest == null || oldest.revision() <= storedBy(slave)) {
            Map.Entry<Long, Awaited> next = awaited.higherEntry(storedBy(slave));
            if (next == null) {
                oldestLacked.remove(slave);
            } else {
                oldestLacked.put(slave, next.getValue());
            }
        }
    }
}
