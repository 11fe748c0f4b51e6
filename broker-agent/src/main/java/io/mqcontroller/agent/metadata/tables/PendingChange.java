package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.core.ledger.Change;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.metadata.SharedLedger;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Takes one administrative change from its request to its outcome, with one deadline for all that the change waits for.
 *
 * @param term of the ledger before the change was made, so that a master that is demoted meanwhile confirms nothing
 * @param reelections by then. A re-election drops members that stay electable until its first lease, so it must not end the wait for them
 * @param tables those that the change may touch
 * @param withinMs counts from {@link #confirm}, because RocketMQ itself can need longer for a large change
 */
@NullMarked
public record PendingChange(SharedLedger slaves, long term, long reelections, List<TableFeed> tables, long withinMs) {
    /** Outlasts a change of the leader and the eviction of a hung slave, and ends before the 5 s of {@code mqadmin}. */
    public static final long WITHIN_MS = 4_500;

    /** To be called before the change is made. */
    public static PendingChange begin(SharedLedger slaves, Supplier<List<TableFeed>> tables, long withinMs) {
        // The term first: feeds of a later one can then confirm nothing.
        long term = slaves.ask(SlaveLedger::term);
        return new PendingChange(slaves, term, slaves.reelections(), tables.get(), withinMs);
    }

    public boolean isOnMaster() {
        return term != SlaveLedger.NO_TERM;
    }

    /**
     * Stores the tables on this broker's disk, and then waits for the slaves. The result fails if the disk does, and stays open while the
     * disk hangs. See {@link Change} for the last two parameters.
     *
     * @param allAck whether the members must store the tables too
     */
    public CompletableFuture<Outcome> confirm(boolean allAck, long queueMark, boolean bindsFormerMembers) {
        long deadlineMs = slaves.nowMs() + withinMs;
        SortedMap<String, CompletableFuture<Long>> stored = new TreeMap<>();
        tables.forEach(table -> stored.put(table.name(), table.store()));
        return CompletableFuture.allOf(stored.values().toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> {
                    SortedMap<String, Long> revisions = new TreeMap<>();
                    if (allAck) {
                        stored.forEach((table, revision) -> revisions.put(table, revision.join()));
                    }
                    return slaves.await(term, new Change(revisions, queueMark, bindsFormerMembers), deadlineMs);
                })
                .thenApply(outcome -> slaves.reelections() == reelections ? outcome : Outcome.NOT_MASTER);
    }
}
