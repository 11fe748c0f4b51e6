package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.CopyPace;
import io.mqcontroller.agent.metadata.FollowedLog;
import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.RoleTerm;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one table from one master. From an unmodified broker it copies the whole table. Except for {@link #step},
 * its methods are for any thread.
 */
@NullMarked
public final class TableFollower implements Follower {
    private static final long MIN_LOG_CHECK_MS = 16;
    private static final long MAX_LOG_CHECK_MS = 200;
    private static final long WHOLE_TABLE_PERIOD_MS = 10_000;

    private final TableReplica replica;
    private final Master master;
    private final Slave slave;
    private final Runnable wake;
    private final LongConsumer onCurrent;
    private final RoleTerm term = new RoleTerm();
    private final TableCursor cursor;
    private final CopyPace copies = new CopyPace();
    private final Queue<CompletableFuture<Void>> refreshes = new ConcurrentLinkedQueue<>();

    private @Nullable Round round;
    private long logCheckMs = MIN_LOG_CHECK_MS;
    private long revertDueMs = Long.MIN_VALUE;

    /** Its cancellation ends the wait for a long poll. */
    private volatile CompletableFuture<Response> poll = new CompletableFuture<>();

    private volatile boolean copiesWhole;
    private volatile boolean knownToMaster = true;
    private volatile boolean complete;
    private volatile long currentUntil = -1;

    /** Sends the requests for one table. No method blocks. */
    public interface Master {
        CompletableFuture<Response> entries(EntryProtocol.Request request);

        /** Empty: the master has no such table, and the one here stays. */
        CompletableFuture<Optional<Map<String, String>>> wholeTable();
    }

    /** @param page an encoded {@link EntryProtocol.Page}, if the master has served the table */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Response(Service service, byte[] page) {}

    /** Says what a master can do for a table. */
    public enum Service {
        ENTRIES,
        /** It is an unmodified broker. */
        WHOLE_TABLES,
        UNKNOWN_TABLE
    }

    /**
     * Provides what all followers of a slave share.
     *
     * @param tables the names of all that it replicates
     */
    public record Slave(long id, List<String> tables, FollowedLog log, LongSupplier nowMs) {}

    /**
     * Holds a request that is under way.
     *
     * @param served the refreshes that began before it
     * @param logEnd where the log ended before it; -1 if that says nothing about this master
     * @param copy null until the response has shown that the whole table is needed
     */
    private record Round(
            List<CompletableFuture<Void>> served,
            long logEnd,
            CompletableFuture<Response> response,
            @Nullable Copy copy) {}

    private record Copy(CompletableFuture<Optional<Map<String, String>>> entries, long asOf, long beganMs) {}

    /**
     * @param wake ends a {@link Follower.Pause}
     * @param onCurrent is told after each success until when the table counts as current: now, or the end of a planned pause
     */
    public TableFollower(TableReplica replica, Master master, Slave slave, Runnable wake, LongConsumer onCurrent) {
        this.replica = replica;
        this.master = master;
        this.slave = slave;
        this.wake = wake;
        this.onCurrent = onCurrent;
        cursor = new TableCursor(replica, term);
    }

    @Override
    public Next step() throws IOException {
        term.requireCurrent();
        Round ended = round;
        // Whatever fails below, the next step begins a new round.
        round = null;
        if (ended == null) {
            return request();
        }
        return ended.copy() == null ? onResponse(ended) : onWholeTable(ended, ended.copy());
    }

    private Next request() {
        boolean replicating = slave.log().isReplicating();
        if (cursor.hasNewer() && !replicating) {
            // A store with another history must not give its entries to the group.
            logCheckMs = Math.min(MAX_LOG_CHECK_MS, logCheckMs + logCheckMs / 4);
            return new Pause(logCheckMs);
        }
        // Before the refreshes are read, so that a later one cancels this poll.
        CompletableFuture<Response> abandonable = new CompletableFuture<>();
        poll = abandonable;
        refreshes.removeIf(CompletableFuture::isDone);
        List<CompletableFuture<Void>> served = List.copyOf(refreshes);
        long logEnd = replicating ? slave.log().end() : -1;
        EntryProtocol.Request request = cursor.request(slave.id(), slave.tables(), served.isEmpty());
        CompletableFuture<Response> response = master.entries(request);
        if (request.waits()) {
            response.handle((result, failure) ->
                    failure == null ? abandonable.complete(result) : abandonable.completeExceptionally(failure));
        }
        round = new Round(served, logEnd, request.waits() ? abandonable : response, null);
        return new Await(round.response());
    }

    private Next onResponse(Round ended) throws IOException {
        if (ended.response().isCancelled()) {
            return request();
        }
        Response response = Follower.resultOf(ended.response());
        copiesWhole = response.service() == Service.WHOLE_TABLES;
        knownToMaster = response.service() == Service.ENTRIES;
        if (knownToMaster) {
            return onPage(ended, EntryProtocol.Page.parse(response.page()));
        } else if (copiesWhole) {
            return copyIfDue(ended);
        } else if (replica.table().storage() == Table.Storage.MEMORY) {
            // This master cannot report changes, so the entries of an earlier one would go stale.
            replica.takeAllUnstamped(Map.of(), replica.number(), term);
        }
        return finish(ended, WHOLE_TABLE_PERIOD_MS);
    }

    private Next onPage(Round ended, EntryProtocol.Page page) throws IOException {
        if (!cursor.take(page)) {
            return new Pause(0);
        }
        if (complete && nowMs() >= revertDueMs) {
            replica.revertLocalChanges(term);
            revertDueMs = nowMs() + WHOLE_TABLE_PERIOD_MS;
        }
        return finish(ended, 0);
    }

    private Next copyIfDue(Round ended) {
        long dueInMs = ended.served().isEmpty() ? copies.dueInMs(nowMs()) : 0;
        if (dueInMs > 0) {
            onCurrent.accept(nowMs() + dueInMs);
            return new Pause(dueInMs);
        }
        long asOf = replica.number();
        Copy copy = new Copy(master.wholeTable(), asOf, nowMs());
        round = new Round(ended.served(), ended.logEnd(), ended.response(), copy);
        return new Await(copy.entries());
    }

    private Next onWholeTable(Round ended, Copy copy) throws IOException {
        Optional<Map<String, String>> theirs = Follower.resultOf(copy.entries());
        if (theirs.isPresent()) {
            replica.takeAllUnstamped(theirs.get(), copy.asOf(), term);
        }
        copies.onCopied(copy.beganMs(), nowMs());
        return finish(ended, WHOLE_TABLE_PERIOD_MS);
    }

    private Next finish(Round ended, long pauseMs) {
        onCurrent.accept(nowMs() + pauseMs);
        currentUntil = ended.logEnd();
        complete = true;
        ended.served().forEach(done -> done.complete(null));
        return new Pause(pauseMs);
    }

    private long nowMs() {
        return slave.nowMs().getAsLong();
    }

    /** Nothing is changed after the return. */
    public void end() {
        term.end();
        poll.cancel(false);
        for (CompletableFuture<Void> done : refreshes) {
            done.cancel(false);
        }
    }

    /** Whether the table was once equal to this master's. */
    public boolean complete() {
        return complete;
    }

    public boolean copiesWhole() {
        return copiesWhole;
    }

    public boolean isKnownToMaster() {
        return knownToMaster;
    }

    /** The table is at least as new as the messages before this position of the commit log. */
    public long currentUntil() {
        return currentUntil;
    }

    /** Whether the entry exists, and cannot have been deleted and created again while this slave was away. */
    public boolean hasKept(String key) {
        return replica.isStored(key) && !cursor.hasMissed(key);
    }

    /** Completes when the table has what the master has recorded by now. Is cancelled when the follower ends. */
    public CompletableFuture<Void> refresh() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        refreshes.add(done);
        poll.cancel(false);
        wake.run();
        if (term.hasEnded()) {
            done.cancel(false);
        }
        return done;
    }

    /** Blocks until these entries of a master without stamps are on the disk. */
    public void takeUnstamped(Map<String, String> entries) throws IOException {
        replica.takeUnstamped(entries.keySet(), entries, term);
    }
}
