package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.SharedLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Serves the changes of a master's consumer offsets. A response waits for as long as the slave says, so that each slave always has a
 * request open, and learns immediately that a hand-over has begun. All work is done in {@link #step}; the other methods are for any thread.
 *
 * <p>Between two terms the broker may truncate its log. A slave that has not heard of that would take offsets that count other messages
 * than its own. So only a master responds, and each term has its own history.
 */
@NullMarked
public final class OffsetFeed {
    /** With the way to the slave and back, less than a second. */
    private static final long MAX_WAIT_MS = 900;

    /** Each request and each hand-over ends this pause. */
    private static final long IDLE_MS = 60_000;

    private static final int MAX_GONE = 10_000;

    /** Comparing a million offsets takes some 50 ms: with tables of that size it is done less often. */
    private static final int REST = 10;

    private final OffsetChanges offsets;
    private final SharedLedger slaves;
    private final Runnable wake;
    private final Queue<Poll<?>> arrived = new ConcurrentLinkedQueue<>();
    private final List<Poll<?>> polls = new ArrayList<>();
    private long servedTerm = SlaveLedger.NO_TERM;
    private volatile long tookMs;

    /** @param handOver the page has all that was committed before this hand-over began */
    public record Changes(OffsetChanges.Page page, long handOver) {}

    private record Poll<R>(
            ChangesRequest request, Function<Changes, R> reply, CompletableFuture<R> response, long dueMs) {}

    /**
     * @param table see {@link OffsetChanges}
     * @param wake has {@link #step} called soon; the beginning of a hand-over has to do that too
     */
    public OffsetFeed(
            Supplier<? extends Map<String, ? extends Map<Integer, Long>>> table,
            LongSupplier histories,
            SharedLedger slaves,
            Runnable wake) {
        offsets = new OffsetChanges(table, histories, Follower.PAGE_BYTES, MAX_GONE);
        this.slaves = slaves;
        this.wake = wake;
    }

    /**
     * @param reply runs within a step, so it can read the end of the log after the offsets
     * @return fails with an {@link IOException} if the broker is not master by then
     */
    public <R> CompletableFuture<R> serve(ChangesRequest request, Function<Changes, R> reply) {
        slaves.tell(ledger -> ledger.onOffsetsRequested(request.brokerId(), request.handOver()));
        long waitMs = request.waitMs() > 0 ? Math.min(MAX_WAIT_MS, Math.max(request.waitMs(), REST * tookMs)) : 0;
        CompletableFuture<R> response = new CompletableFuture<>();
        arrived.add(new Poll<>(request, reply, response, slaves.nowMs() + waitMs));
        wake.run();
        return response;
    }

    /** Responds to the requests that are due. Returns the milliseconds until the next step. For one thread at a time. */
    public long step() {
        for (Poll<?> poll = arrived.poll(); poll != null; poll = arrived.poll()) {
            polls.add(poll);
        }
        // Before the offsets are read, so that a response has all changes that precede its number.
        long handOver = polls.isEmpty() ? SlaveLedger.NO_HAND_OVER : slaves.ask(SlaveLedger::handOver);
        long nextMs = slaves.nowMs() + IDLE_MS;
        for (Iterator<Poll<?>> all = polls.iterator(); all.hasNext(); ) {
            Poll<?> poll = all.next();
            if (poll.request().handOver() != handOver || poll.dueMs() <= slaves.nowMs()) {
                all.remove();
                respond(poll, handOver);
            } else {
                nextMs = Math.min(nextMs, poll.dueMs());
            }
        }
        return Math.max(0, nextMs - slaves.nowMs());
    }

    private <R> void respond(Poll<R> poll, long handOver) {
        try {
            long term = requireTerm();
            if (term != servedTerm) {
                servedTerm = term;
                offsets.beginHistory();
            }
            long beganMs = slaves.nowMs();
            OffsetChanges.Page page = offsets.since(poll.request().known());
            tookMs = slaves.nowMs() - beganMs;
            R reply = poll.reply().apply(new Changes(page, handOver));
            if (term != requireTerm()) {
                throw new IOException("this broker was elected again meanwhile");
            }
            poll.response().complete(reply);
        } catch (IOException | RuntimeException e) {
            poll.response().completeExceptionally(e);
        }
    }

    private long requireTerm() throws IOException {
        long term = slaves.ask(SlaveLedger::term);
        if (term == SlaveLedger.NO_TERM) {
            throw new IOException("this broker is no longer master");
        }
        return term;
    }
}
