package io.mqcontroller.agent.core.ledger;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest report of each kind from one slave that has the agent. Every agent follows the tables and the offsets, so a silent one
 * lacks them. Only queues can go without a comparison, in a store whose kind of queues the agent does not support.
 */
@NullMarked
final class SlaveReports {
    /** A slave repeats a report of damage until it has repaired its log. */
    static final long DAMAGE_SILENCE_MS = 10_000;

    private static final long NEVER = Long.MIN_VALUE;

    private @Nullable Object connection;
    private long connectedMs = Long.MAX_VALUE;

    /** The tables that the slave has. Until its first request names them, it may have all. */
    private @Nullable List<String> tables;

    private long handOver = SlaveLedger.NO_HAND_OVER;

    private long queueMark = SlaveLedger.NO_MARK;
    private long queuesMs = NEVER;

    /** When an election kept it in the SyncStateSet, until its first comparison of queues. */
    private long keptMs = NEVER;

    private long damagedMs = NEVER;

    void onConnected(Object current, long nowMs) {
        if (!current.equals(connection)) {
            connection = current;
            connectedMs = nowMs;
        }
    }

    void onKept(long nowMs) {
        keptMs = nowMs;
    }

    void onTables(List<String> followed) {
        tables = followed;
    }

    void onOffsets(long completeHandOver) {
        handOver = completeHandOver;
    }

    void onQueues(long mark, boolean valid, long nowMs) {
        queueMark = mark;
        queuesMs = nowMs;
        if (valid) {
            keptMs = NEVER;
        }
    }

    void onDamage(boolean damaged, long nowMs) {
        damagedMs = damaged ? nowMs : NEVER;
    }

    boolean follows(String table) {
        return tables == null || tables.contains(table);
    }

    boolean lacksOffsets(long wantedHandOver) {
        return handOver != wantedHandOver;
    }

    /** The rebuild of a long queue keeps a slave silent, so its report holds for as long as its connection. */
    boolean comparesQueues(long nowMs) {
        return queuesMs > nowMs - SlaveLedger.QUEUES_SILENCE_MS || queuesMs >= connectedMs;
    }

    /** Whether a deletion has to wait for this slave. It does not for one that is unfit anyway, because its queues differ. */
    boolean lacksQueues(long wantedMark, boolean valid, long nowMs) {
        boolean expected = keptMs > nowMs - SlaveLedger.QUEUES_SILENCE_MS;
        return expected || (comparesQueues(nowMs) && valid && queueMark < wantedMark);
    }

    long queueMark() {
        return queueMark;
    }

    boolean isDamaged(long nowMs) {
        return damagedMs > nowMs - DAMAGE_SILENCE_MS;
    }
}
