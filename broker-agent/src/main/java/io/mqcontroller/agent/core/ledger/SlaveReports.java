package io.mqcontroller.agent.core.ledger;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest report of each kind from one slave, and infers from the slave's silence what it replicates. An older agent or an
 * unmodified broker can take a slave's place, and never says so. Silence alone proves little, because a replaced master hears no slave
 * either. A new replication connection without any request proves more.
 */
@NullMarked
final class SlaveReports {
    /** An agent requests its tables at least this soon after it has connected for the commit log. */
    static final long TABLES_WITHIN_MS = 3_000;

    /** An agent requests the consumer offsets twice a second. */
    static final long OFFSETS_SILENCE_MS = 10_000;

    /** A slave repeats a report of damage until it has repaired its log. */
    static final long DAMAGE_SILENCE_MS = 10_000;

    private static final long NEVER = Long.MIN_VALUE;

    private @Nullable Object connection;
    private long connectedMs = Long.MAX_VALUE;

    private List<String> tables = List.of();
    private long tablesMs = NEVER;

    private long handOver;
    private long offsetsMs = NEVER;

    private long queueMark = SlaveLedger.NO_MARK;
    private long queuesMs = NEVER;

    /** When an election kept it in the SyncStateSet, until its first comparison of queues. */
    private long keptMs = NEVER;

    private long damagedMs = NEVER;

    /** Whether it has made no request of any kind for a while over its present connection. */
    private boolean lacksAgent;

    void onConnected(Object current, long nowMs) {
        if (!current.equals(connection)) {
            connection = current;
            connectedMs = nowMs;
        }
        boolean overdue = nowMs - connectedMs > TABLES_WITHIN_MS && tablesMs < connectedMs;
        if (overdue) {
            tables = List.of();
        }
        lacksAgent = overdue && queuesMs < connectedMs;
    }

    /** Until its first requests it would pass for an older agent, for which no change waits. */
    void onKept(List<String> allTables, long nowMs) {
        onTables(allTables, nowMs);
        keptMs = nowMs;
    }

    void onTables(List<String> followed, long nowMs) {
        tables = followed;
        tablesMs = nowMs;
        lacksAgent = false;
    }

    void onOffsets(long completeHandOver, boolean followsTables, long nowMs) {
        handOver = completeHandOver;
        offsetsMs = nowMs;
        if (!followsTables) {
            tables = List.of();
        }
    }

    void onQueues(long mark, boolean valid, long nowMs) {
        queueMark = mark;
        queuesMs = nowMs;
        lacksAgent = false;
        if (valid) {
            keptMs = NEVER;
        }
    }

    void onDamage(boolean damaged, long nowMs) {
        damagedMs = damaged ? nowMs : NEVER;
    }

    boolean follows(String table) {
        return tables.contains(table);
    }

    boolean lacksOffsets(long wantedHandOver, long nowMs) {
        return handOver != wantedHandOver && offsetsMs >= nowMs - OFFSETS_SILENCE_MS;
    }

    /** The rebuild of a long queue keeps a slave silent, so its report holds for as long as its connection. */
    boolean comparesQueues(long nowMs) {
        return queuesMs > nowMs - SlaveLedger.QUEUES_SILENCE_MS || queuesMs >= connectedMs;
    }

    /** Whether a deletion has to wait for this slave. It does not for one that is unfit anyway, because its queues differ. */
    boolean lacksQueues(long wantedMark, boolean valid, long nowMs) {
        boolean expected = keptMs > nowMs - SlaveLedger.QUEUES_SILENCE_MS;
        return !lacksAgent && (expected || (comparesQueues(nowMs) && valid && queueMark < wantedMark));
    }

    long queueMark() {
        return queueMark;
    }

    boolean isDamaged(long nowMs) {
        return damagedMs > nowMs - DAMAGE_SILENCE_MS;
    }
}
