package io.mqcontroller.agent.tables;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Serves one table to the slaves for one term of a master, and tracks what they have confirmed. A request without changes waits, so each
 * change leaves immediately. The work runs on the table's own thread; no method blocks unless it says so.
 */
@NullMarked
public final class TableFeed {
    /** Bounds the wait of a client that needs a change to be replicated. */
    public static final long CONFIRM_WITHIN_MS = 4_000;

    private static final long POLL_MS = 1_000;
    private static final long CHECK_PERIOD_MS = 250;
    /** The pause between periodic checks is at least this many times as long as a check, up to a poll. */
    private static final int REST = 50;
    /** After the first slave, the others have this long to give entries back. */
    private static final long RESTORE_WINDOW_MS = 60_000;

    private final TableReplica replica;
    private final Context context;
    private final ScheduledExecutorService thread;
    private final RoleTerm term = new RoleTerm();
    private final long history = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final Map<Long, Long> confirmed = new ConcurrentHashMap<>();
    private final Map<Long, Poll> polls = new HashMap<>();
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    /** The oldest awaited change that each slave lacks. It stays here after its client has given up. */
    private final Map<Long, Waiter> oldestLacked = new ConcurrentHashMap<>();
    /** The newest revision that a caller was told to be replicated. */
    private long promised;

    private long numberAtLastCheck;
    private volatile long numberBeforeLastCheck;
    private volatile CompletableFuture<Long> handOver = CompletableFuture.completedFuture(-1L);

    /** Provides what all tables of a master share. */
    public record Context(SlaveRoster slaves, LongSupplier epoch, Consumer<String> warnings) {}

    private record Poll(EntryProtocol.Request request, CompletableFuture<EntryProtocol.Page> response, long atNanos) {}

    private record Waiter(long number, CompletableFuture<Void> done, long sinceNanos) {}

    private interface Step {
        void run() throws IOException;
    }

    public TableFeed(TableReplica replica, Context context, ScheduledExecutorService thread) {
        this.replica = replica;
        this.context = context;
        this.thread = thread;
        submit(new CompletableFuture<>(), replica::inherit);
        thread.schedule(this::checkPeriodically, CHECK_PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    public CompletableFuture<EntryProtocol.Page> serve(EntryProtocol.Request request) {
        Poll poll = new Poll(request, new CompletableFuture<>(), System.nanoTime());
        return submit(poll.response(), () -> {
            if (request.known().history() == history) {
                confirmed.put(request.slaveId(), request.known().number());
            } else {
                confirmed.remove(request.slaveId());
                onComparison(request);
            }
            Poll superseded = polls.put(request.slaveId(), poll);
            if (superseded != null) {
                respond(superseded);
            }
            advance();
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
                    .accept("restored " + restored + " missing or outdated entries of "
                            + replica.table().name() + " from replica " + request.slaveId());
            replica.table().onRestored();
            replica.sync();
        }
        thread.schedule(replica::markVerified, RESTORE_WINDOW_MS, TimeUnit.MILLISECONDS);
    }

    /** Completes when the table as it is now is on this broker's disk. */
    public CompletableFuture<Void> stored(long withinMs) {
        CompletableFuture<Void> done = limited(withinMs);
        return submit(done, () -> {
            recordAll(true);
            publish();
            done.complete(null);
        });
    }

    /** Completes when the in-sync slaves have the table as it is now. */
    public CompletableFuture<Void> replicated(long withinMs) {
        return replicatedAfter(withinMs, () -> recordAll(true));
    }

    /** Completes when the in-sync slaves have these entries as they are now. */
    public CompletableFuture<Void> replicated(Collection<String> keys) {
        return replicatedAfter(
                CONFIRM_WITHIN_MS,
                () -> keys.forEach(key -> replica.record(key, context.epoch().getAsLong())));
    }

    private CompletableFuture<Void> replicatedAfter(long withinMs, Runnable record) {
        CompletableFuture<Void> done = limited(withinMs);
        return submit(done, () -> {
            record.run();
            publish();
            waiters.add(new Waiter(replica.number(), done, System.nanoTime()));
            advance();
        });
    }

    /** Blocks until this entry is on this broker's disk. */
    public void store(String key) throws IOException {
        replica.record(key, context.epoch().getAsLong());
        recheck();
        replica.sync();
    }

    /** From now on {@link #hasHandOver} refers to the table as it is in this moment. */
    public void handOver() {
        CompletableFuture<Long> number = new CompletableFuture<>();
        handOver = submit(number, () -> {
            recordAll(false);
            number.complete(replica.number());
            publish();
        });
    }

    public boolean hasHandOver(long slave) {
        return has(slave, handOver.exceptionally(failure -> Long.MAX_VALUE).getNow(Long.MAX_VALUE));
    }

    /** Whether this slave has what the table held a moment ago. A hung slave outside the SyncStateSet must not delay changes. */
    public boolean keepsUp(long slave) {
        return has(slave, numberBeforeLastCheck);
    }

    /** Whether this slave has every change that was reported as replicated. */
    public synchronized boolean hasPromised(long slave) {
        return has(slave, promised);
    }

    /** How long this slave has lacked a change that a client has waited for; 0: it lacks none. */
    public long lagMs(long slave) {
        Waiter oldest = oldestLacked.get(slave);
        return oldest == null ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - oldest.sinceNanos());
    }

    /** To be called when changes wait for other slaves than before. */
    public void recheck() {
        submit(new CompletableFuture<>(), this::advance);
    }

    private boolean has(long slave, long number) {
        return confirmed.getOrDefault(slave, -1L) >= number
                || !context.slaves().follows(slave, replica.table().name());
    }

    private synchronized boolean promise(long number) {
        boolean replicated = context.slaves().awaited().stream().allMatch(slave -> has(slave, number));
        if (replicated) {
            promised = number;
        }
        return replicated;
    }

    /** Fails everything that waits. */
    public void end() {
        term.end();
        thread.execute(() -> {
            Exception cause = new IOException("this broker is no longer master");
            waiters.forEach(waiter -> waiter.done().completeExceptionally(cause));
            polls.values().forEach(poll -> poll.response().completeExceptionally(cause));
        });
    }

    private void checkPeriodically() {
        term.requireCurrent();
        long beganNanos = System.nanoTime();
        try {
            recordAll(false);
            publish();
        } catch (IOException | RuntimeException | LinkageError | InternalError e) {
            // The slaves report the failure, and log it once.
            polls.values().forEach(poll -> poll.response().completeExceptionally(e));
        }
        numberBeforeLastCheck = numberAtLastCheck;
        numberAtLastCheck = replica.number();
        long restMs = TimeUnit.NANOSECONDS.toMillis(REST * (System.nanoTime() - beganNanos));
        thread.schedule(
                this::checkPeriodically, Math.max(CHECK_PERIOD_MS, Math.min(POLL_MS, restMs)), TimeUnit.MILLISECONDS);
    }

    private void recordAll(boolean deliberate) {
        synchronized (replica) {
            // Under the lock, or a demoted master could stamp what it holds as a slave.
            term.requireCurrent();
            replica.recordAll(context.epoch().getAsLong(), deliberate);
        }
    }

    /** The slaves sync while the master does. */
    private void publish() throws IOException {
        advance();
        replica.sync();
    }

    private void advance() {
        Revision now = new Revision(history, replica.number());
        for (Poll poll : List.copyOf(polls.values())) {
            if (!poll.request().waits()
                    || !poll.request().known().equals(now)
                    || System.nanoTime() - poll.atNanos() > TimeUnit.MILLISECONDS.toNanos(POLL_MS)) {
                polls.remove(poll.request().slaveId());
                respond(poll);
            }
        }
        while (!waiters.isEmpty()
                && (waiters.getFirst().done().isDone()
                        || promise(waiters.getFirst().number()))) {
            term.requireCurrent();
            waiters.removeFirst().done().complete(null);
        }
        trackLag();
    }

    private void trackLag() {
        if (waiters.isEmpty() && oldestLacked.isEmpty()) {
            return;
        }
        Set<Long> awaited = context.slaves().awaited();
        oldestLacked
                .entrySet()
                .removeIf(lacked -> !awaited.contains(lacked.getKey())
                        || has(lacked.getKey(), lacked.getValue().number()));
        for (long slave : awaited) {
            if (!waiters.isEmpty() && !has(slave, waiters.getLast().number()) && !oldestLacked.containsKey(slave)) {
                waiters.stream()
                        .filter(waiter -> !has(slave, waiter.number()))
                        .findFirst()
                        .ifPresent(waiter -> oldestLacked.put(slave, waiter));
            }
        }
    }

    private void respond(Poll poll) {
        poll.response().complete(replica.page(history, poll.request()));
    }

    private static CompletableFuture<Void> limited(long withinMs) {
        return new CompletableFuture<Void>().orTimeout(withinMs, TimeUnit.MILLISECONDS);
    }

    private <T> CompletableFuture<T> submit(CompletableFuture<T> result, Step step) {
        thread.execute(() -> {
            try {
                term.requireCurrent();
                if (!result.isDone()) {
                    step.run();
                }
            } catch (IOException | RuntimeException | LinkageError e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }
}
