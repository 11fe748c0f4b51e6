package io.mqcontroller.agent.tables;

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
    /** After this silence, a slave outside the SyncStateSet may have been started without the agent. */
    private static final long OUTSIDER_SILENCE_MS = 5_000;
    /** The same for a member, which has reported itself unfit long before. */
    private static final long MEMBER_SILENCE_MS = 60_000;
    /** Covers the time between a slave's admission and its appearance in the commit rule. */
    private static final long ADMISSION_MS = 1_000;

    private final Supplier<Set<Long>> members;
    private final LongSupplier nowMs;
    private final Map<Long, LastRequest> requests = new ConcurrentHashMap<>();
    private final Map<Long, Long> admittedMs = new ConcurrentHashMap<>();

    private record LastRequest(List<String> tables, long atMs) {}

    /** @param members the replicas that a message waits for */
    public SlaveRoster(Supplier<Set<Long>> members, LongSupplier nowMs) {
        this.members = members;
        this.nowMs = nowMs;
    }

    public void onRequest(long slave, List<String> tables) {
        requests.put(slave, new LastRequest(tables, nowMs.getAsLong()));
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
        if (last != null
                && nowMs.getAsLong() - last.atMs()
                        > (members.get().contains(slave) ? MEMBER_SILENCE_MS : OUTSIDER_SILENCE_MS)) {
            requests.remove(slave, last);
            return false;
        }
        return last != null && last.tables().contains(table);
    }

    /** The replicas that a change waits for, if they follow its table. */
    Set<Long> awaited() {
        admittedMs.values().removeIf(atMs -> nowMs.getAsLong() - atMs > ADMISSION_MS);
        Set<Long> awaited = new TreeSet<>(members.get());
        awaited.addAll(admittedMs.keySet());
        return awaited;
    }
}
