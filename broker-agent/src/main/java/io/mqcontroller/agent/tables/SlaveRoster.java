package io.mqcontroller.agent.tables;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Tracks which slaves confirm changes of which tables. Older agents and unmodified brokers confirm none. For any thread. */
@NullMarked
public final class SlaveRoster {
    /** An agent requests its tables at least this soon after it has connected for the commit log. */
    private static final long REQUESTS_WITHIN_MS = 3_000;
    /** Covers the time between a slave's admission and its appearance in the commit rule. */
    private static final long ADMISSION_MS = 1_000;

    private final Supplier<Set<Long>> members;
    private final LongSupplier nowMs;
    private final Map<Long, LastRequest> requests = new ConcurrentHashMap<>();
    private final Map<Long, Long> admittedMs = new ConcurrentHashMap<>();

    private final Map<Long, Link> links = new ConcurrentHashMap<>();

    private record Link(Object connection, long sinceMs) {}

    private record LastRequest(List<String> tables, long atMs) {}

    /** @param members the replicas that a message waits for */
    public SlaveRoster(Supplier<Set<Long>> members, LongSupplier nowMs) {
        this.members = members;
        this.nowMs = nowMs;
    }

    public void onRequest(long slave, List<String> tables) {
        requests.put(slave, new LastRequest(tables, nowMs.getAsLong()));
    }

    /**
     * Notices a slave that was restarted without the agent: it has a new replication connection, and requests nothing. Silence alone proves
     * nothing, because a replaced master hears no slave either.
     */
    public void onConnected(long slave, Object connection) {
        long now = nowMs.getAsLong();
        Link link = links.merge(
                slave,
                new Link(connection, now),
                (known, fresh) -> known.connection().equals(connection) ? known : fresh);
        if (now - link.sinceMs() > REQUESTS_WITHIN_MS) {
            requests.computeIfPresent(slave, (same, last) -> last.atMs() < link.sinceMs() ? null : last);
        }
    }

    public void onOlderAgent(long slave) {
        requests.remove(slave);
    }

    /** Changes wait for this slave for a moment, because it may join the SyncStateSet at any moment. */
    public void onAdmission(long slave) {
        admittedMs.put(slave, nowMs.getAsLong());
    }

    boolean follows(long slave, String table) {
        LastRequest last = requests.get(slave);

        return last != null && last.tables().contains(table);
    }

    /** The replicas that a change waits for, if they follow its table. */
    Set<Long> awaited() {
        admittedMs.values().removeIf(atMs -> nowMs.getAsLong() - atMs > ADMISSION_MS);
        // Before the members, so that a slave that is becoming one is not missed.
        Map<Long, Long> admitted = new HashMap<>(admittedMs);
        Set<Long> awaited = new TreeSet<>(members.get());
        for (Map.Entry<Long, Long> admission : admitted.entrySet()) {
            if (!awaited.add(admission.getKey())) {
                // It has joined, so its eviction must end the wait.
                admittedMs.remove(admission.getKey(), admission.getValue());
            }
        }
        return awaited;
    }
}
