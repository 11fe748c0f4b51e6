package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.core.ledger.Change;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.metadata.RoleTerm;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.offsets.Revision;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Serves one table to the slaves for one term of a master, and tells the ledger what they have stored. A request without changes waits,
 * so each change leaves immediately. All work is done in {@link #step}. The other methods are for any thread, and do not block unless
 * they say so.
 */
@NullMarked
public final class TableFeed {
    /** Bounds the wait of a consumer that needs a change to be replicated. */
    public static final long CONFIRM_WITHIN_MS = 4_000;

    /** With the longest pause between checks, well below the slave's timeout. Each slave keeps a request open for each table. */
    private static final long POLL_MS = 2_000;

    private static final long CHECK_PERIOD_MS = 250;
    private static final long MAX_CHECK_PERIOD_MS = 1_000;

    /** The pause between periodic checks is at least this many times as long as a check, up to the maximum. */
    private static final int REST = 50;

    /** After the first slave, the others have this long to give entries back. */
    private static final long RESTORE_WINDOW_MS = 60_000;

    private final TableReplica replica;
    private final Context context;
    private final SharedLedger slaves;
    private final Runnable wake;
    private final long ledgerTerm;
    private final long history;
    private final RoleTerm term = new RoleTerm();
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final Map<Long, Poll> polls = new ConcurrentSkipListMap<>();
    private long checkDueMs;
    private long verifiedFromMs = Long.MAX_VALUE;

    /**
     * Provides what all tables of a master share.
     *
     * @param histories draws positive numbers that no other master has had
     */
    public record Context(SharedLedger slaves, LongSupplier epoch, LongSupplier histories, Consumer<String> warnings) {}

    private record Poll(EntryProtocol.Request request, CompletableFuture<EntryProtocol.Page> response, long atMs) {}

    private record Task(CompletableFuture<?> result, Work work) {}

    private interface Work {
        void run() throws IOException;
    }

    /**
     * Adds the table to the ledger's present term.
     *
     * @param wake has {@link #step} called soon
     */
    public TableFeed(TableReplica replica, Context context, Runnable wake) {
        this.replica = replica;
        this.context = context;
        this.wake = wake;
        slaves = context.slaves();
        history = context.histories().getAsLong();
        ledgerTerm = slaves.ask(ledger -> {
            ledger.serve(replica.table().name());
            return ledger.term();
        });
        checkDueMs = slaves.nowMs() + CHECK_PERIOD_MS;
        tasks.add(new Task(new CompletableFuture<>(), replica::inherit));
    }

    public String name() {
        return replica.table().name();
    }

    /** Does the work that is due, which may wait for the disk. Returns the milliseconds until the next step. For one thread at a time. */
    public long step() {
        if (slaves.nowMs() >= verifiedFromMs && !term.hasEnded()) {
            replica.markVerified();
        }
        // A steady stream of tasks must not starve the check.
        do {
            Task task = tasks.poll();
            if (task != null) {
                run(task);
            }
            if (slaves.nowMs() >= checkDueMs && !term.hasEnded()) {
                checkPeriodically();
            }
        } while (!tasks.isEmpty());
        return Math.max(1, checkDueMs - slaves.nowMs());
    }

    private void run(Task task) {
        try {
            term.requireCurrent();
            task.work().run();
        } catch (IOException | RuntimeException | LinkageError | InternalError e) {
            task.result().completeExceptionally(term.hasEnded() ? notMaster() : e);
        }
    }

    public CompletableFuture<EntryProtocol.Page> serve(EntryProtocol.Request request) {
        boolean continues = request.known().history() == history;
        long stored = continues ? request.known().number() : SlaveLedger.NO_REVISION;
        slaves.tell(ledger -> ledger.onTableStored(ledgerTerm, request.slaveId(), name(), stored));
        Poll poll = new Poll(request, new CompletableFuture<>(), slaves.nowMs());
        return submit(poll.response(), () -> {
            if (!continues) {
                onComparison(request);
            }
            Poll superseded = polls.put(request.slaveId(), poll);
            if (superseded != null) {
                respond(superseded);
            }
            respondToDuePolls();
        });
    }

    private void onComparison(EntryProtocol.Request request) throws IOException {
        recordAll(false);
        if (replica.isVerified()) {
            return;
        }
        int restored = replica.restore(request.newer(), term);
        if (restored > 0) {
            context.warnings()
                    .accept("restored " + restored + " missing or outdated entries of " + name() + " from replica "
                            + request.slaveId());
            replica.table().onRestored();
            replica.sync();
        }
        verifiedFromMs = Math.min(verifiedFromMs, slaves.nowMs() + RESTORE_WINDOW_MS);
    }

    /** Completes with the table's revision when the table as it is now is on this broker's disk. */
    public CompletableFuture<Long> store() {
        return storeAfter(() -> recordAll(true));
    }

    /** Completes when the in-sync slaves have these entries as they are now. Fails after {@link #CONFIRM_WITHIN_MS}. */
    public CompletableFuture<Void> replicated(Collection<String> keys) {
        long deadlineMs = slaves.nowMs() + CONFIRM_WITHIN_MS;
        return storeAfter(() -> keys.forEach(this::record))
                .thenCompose(revision -> slaves.await(ledgerTerm, Change.of(name(), revision), deadlineMs))
                .thenAccept(outcome -> {
                    if (outcome != Outcome.CONFIRMED) {
                        throw new IllegalStateException("a change of " + name() + " is unconfirmed: " + outcome);
                    }
                });
    }

    private CompletableFuture<Long> storeAfter(Runnable record) {
        CompletableFuture<Long> revision = new CompletableFuture<>();
        return submit(revision, () -> {
            record.run();
            revision.complete(publish());
        });
    }

    /** Blocks until this entry is on this broker's disk. */
    public void storeNow(String key) throws IOException {
        record(key);
        submit(new CompletableFuture<>(), this::respondToDuePolls);
        replica.sync();
    }

    /** Tells the ledger which revision belongs to this hand-over: that of the table as it is now. */
    public void handOver(long number) {
        submit(new CompletableFuture<>(), () -> {
            recordAll(false);
            long revision = replica.number();
            slaves.tell(ledger -> ledger.onTableHandedOver(ledgerTerm, number, name(), revision));
            publish();
        });
    }

    /** Fails everything that waits. Nothing is changed after the return, and no further step is needed. */
    public void end() {
        term.end();
        failWaiting();
    }

    private void failWaiting() {
        for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
            task.result().completeExceptionally(notMaster());
        }
        failPolls(notMaster());
    }

    private void failPolls(Throwable cause) {
        for (Poll poll : polls.values()) {
            poll.response().completeExceptionally(cause);
        }
    }

    private static IOException notMaster() {
        return new IOException("this broker is no longer master");
    }

    private void checkPeriodically() {
        long beganMs = slaves.nowMs();
        try {
            recordAll(false);
            publish();
        } catch (IOException | RuntimeException | LinkageError | InternalError e) {
            // The slaves report the failure, and log it once.
            failPolls(e);
        }
        long revision = replica.number();
        slaves.tell(ledger -> ledger.onTableChecked(ledgerTerm, name(), revision));
        long nowMs = slaves.nowMs();
        checkDueMs = nowMs + Math.max(CHECK_PERIOD_MS, Math.min(MAX_CHECK_PERIOD_MS, REST * (nowMs - beganMs)));
    }

    private void record(String key) {
        replica.record(key, context.epoch().getAsLong());
    }

    private void recordAll(boolean deliberate) {
        synchronized (replica) {
            // Under the lock, or a demoted master could stamp what it holds as a slave.
            term.requireCurrent();
            replica.recordAll(context.epoch().getAsLong(), deliberate);
        }
    }

    /** The slaves sync while the master does. Returns the revision that is on the disk afterwards. */
    private long publish() throws IOException {
        long revision = replica.number();
        respondToDuePolls();
        replica.sync();
        return revision;
    }

    private void respondToDuePolls() {
        // A poll that has arrived during the end would wait for ever.
        term.requireCurrent();
        Revision now = new Revision(history, replica.number());
        for (Poll poll : List.copyOf(polls.values())) {
            if (!poll.request().waits()
                    || !poll.request().known().equals(now)
                    || slaves.nowMs() - poll.atMs() > POLL_MS) {
                polls.remove(poll.request().slaveId());
                respond(poll);
            }
        }
    }

    private void respond(Poll poll) {
        poll.response().complete(replica.page(history, poll.request()));
    }

    private <T> CompletableFuture<T> submit(CompletableFuture<T> result, Work work) {
        tasks.add(new Task(result, work));
        if (term.hasEnded()) {
            failWaiting();
        } else {
            wake.run();
        }
        return result;
    }
}
