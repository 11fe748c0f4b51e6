package io.mqcontroller.agent.metadata.offsets;

import io.mqcontroller.agent.metadata.CopyPace;
import io.mqcontroller.agent.metadata.FollowedLog;
import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.RoleTerm;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one master's consumer offsets, and its progress with delayed messages. A master with an agent tells what has changed, twice a
 * second. From any other master all offsets are fetched each time. Except for {@link #step}, its methods are for any thread.
 *
 * <p>An update is applied only when the slave's log has caught up with it. A master writes a due or retried message again, and then
 * moves an offset past the original. A slave that is elected with that offset but without the new message never delivers the message.
 *
 * @param <P> the master's progress
 */
@NullMarked
public final class OffsetFollower<P> implements Follower {
    /** Also bounds each wait within a round, so that the master keeps hearing from this slave. */
    private static final int ASK_PERIOD_MS = 500;

    private static final long PROGRESS_PERIOD_MS = 1_000;
    private static final long UPGRADE_CHECK_MS = 10_000;
    private static final long LOG_CHECK_MS = 2;
    private static final long TABLES_CHECK_MS = 1;

    private final Master<P> master;
    private final Store<P> store;
    private final OtherTables others;
    private final FollowedLog log;
    private final LongSupplier nowMs;
    private final LongConsumer onCurrent;
    private final RoleTerm term = new RoleTerm();
    private final CopyPace fetches = new CopyPace();

    /** Counts the calls of {@link #fetchAllOffsetsAgain}. */
    private final AtomicLong rewinds = new AtomicLong();

    /** What the next step does. */
    private Phase phase = this::begin;

    private boolean hasAgent = true;
    private long upgradeCheckMs;
    private Revision known = Revision.NONE;
    private long rewindsFetched;
    private boolean caughtUp;

    /** Whether the master's last response continues the offsets that were taken, which proves that it has been master ever since. */
    private boolean sameHistory = true;

    /** The update that waits for the log; null: none. */
    private @Nullable Update held;

    private @Nullable P progress;
    private long progressDueMs;

    /** The hand-over as of which the offsets and the progress are here; empty: they were never here. */
    private OptionalLong offsetsAsOf = OptionalLong.empty();

    /** The hand-over for which the queues and the other tables are compared. */
    private long othersFor;

    private BooleanSupplier othersCompared = () -> true;

    /** The hand-over as of which everything is here. */
    private long handOver;

    /** Which pairs of topic and group the master has, while it tells of all; null: it tells of changes. */
    private @Nullable Set<String> pairs;

    /** Whether {@link #pairs} has all of them. */
    private boolean hasAllPairs;

    /** Whether an offset has moved back or was dropped, and the stored ones do not show that yet. */
    private boolean movedBack;

    private volatile boolean complete;
    private volatile boolean answered;
    private volatile long masterLogEnd;

    /** Sends the requests to the master. No method blocks. */
    public interface Master<P> {
        /** Empty: the master has no agent. See {@link ChangesRequest}. */
        CompletableFuture<Optional<Reading<ChangesReply, P>>> changes(Revision known, long handOver, int waitMs);

        CompletableFuture<Reading<Map<String, Map<Integer, Long>>, P>> allOffsets();

        /** Offers offsets that a restarted master has lost. The result has the pairs that the master has taken. */
        CompletableFuture<Set<String>> restore(Map<String, Map<Integer, Long>> missing);
    }

    /**
     * @param logEnd of the master, read after the offsets and the progress, so it covers all messages that they count as written
     * @param promotedEpoch under which the master has last been promoted; 0 if it does not tell
     */
    public record Reading<O, P>(O offsets, P progress, long logEnd, int promotedEpoch) {}

    /** Holds the slave's offsets, by {@code topic@group} and queue, and its progress. */
    public interface Store<P> {
        Map<String, ? extends Map<Integer, Long>> offsets();

        /** Whether an offset here is higher than in these entries. */
        boolean isAheadOf(Map<String, Map<Integer, Long>> theirs);

        /** Entries without queues are removed. */
        void apply(Map<String, Map<Integer, Long>> changed);

        /** Removes all entries but these. */
        void retain(Set<String> pairs);

        void dropPendingResets();

        void persist();

        void takeProgress(P theirs);

        /** @param ahead the master's progress while it waits for the log; empty when it has been taken */
        void lookAhead(Optional<P> ahead);
    }

    /** Connects the offsets to the rest of a slave's state. No method blocks. */
    public interface OtherTables {
        /** The result tells whether the rest is as new as the master's is now. */
        BooleanSupplier compareNow();

        /** The master is new, or has restarted. */
        void onNewHistory();

        /** Tells the pairs whose topic and group were not deleted while this slave was away; empty: not known yet. */
        Optional<Predicate<String>> survivingPairs();
    }

    private interface Phase {
        Next run() throws IOException;
    }

    /** @param history of the master's offsets; for a master without an agent, the epoch that its log has named */
    private record Update(long history, long logEnd, int promotedEpoch, Runnable apply) {}

    /** @param onCurrent see {@code TableFollower} */
    public OffsetFollower(
            Master<P> master,
            Store<P> store,
            OtherTables others,
            FollowedLog log,
            LongSupplier nowMs,
            LongConsumer onCurrent) {
        this.master = master;
        this.store = store;
        this.others = others;
        this.log = log;
        this.nowMs = nowMs;
        this.onCurrent = onCurrent;
    }

    @Override
    public Next step() throws IOException {
        term.requireCurrent();
        Phase due = phase;
        // Unless it names another phase, the next step begins a new round.
        phase = this::begin;
        try {
            return due.run();
        } catch (IOException | RuntimeException e) {
            answered = false;
            throw e;
        }
    }

    private Next begin() {
        // The master may have been upgraded.
        return hasAgent || now() >= upgradeCheckMs ? ask() : fetch();
    }

    // ---- a master with an agent

    private Next ask() {
        long rewindsNow = rewinds.get();
        var response = master.changes(
                rewindsNow == rewindsFetched ? known : Revision.NONE,
                handOver,
                caughtUp && pairs == null ? ASK_PERIOD_MS : 0);
        return after(response, () -> {
            Optional<Reading<ChangesReply, P>> reading = Follower.resultOf(response);
            hasAgent = reading.isPresent();
            upgradeCheckMs = now() + UPGRADE_CHECK_MS;
            return reading.isPresent() ? onChanges(reading.get(), rewindsNow) : fetch();
        });
    }

    private Next onChanges(Reading<ChangesReply, P> reading, long rewindsNow) throws IOException {
        ChangesReply reply = reading.offsets();
        long history = reply.offsets().revision().history();
        caughtUp = reply.offsets().complete();
        sameHistory = history == known.history();
        if (reply.handOver() != othersFor) {
            othersFor = reply.handOver();
            othersCompared = others.compareNow();
        }
        OptionalLong asOf = OptionalLong.of(reply.handOver());
        // Not each time, because a new progress is written to the disk.
        if (progress == null || !sameHistory || !asOf.equals(offsetsAsOf) || now() >= progressDueMs) {
            progress = reading.progress();
            progressDueMs = now() + PROGRESS_PERIOD_MS;
        }
        Runnable take = () -> {
            takeOffsets(reply.offsets());
            rewindsFetched = rewindsNow;
        };
        Update update = update(history, reading, take, progress, caughtUp ? asOf : offsetsAsOf);
        return offer(update, progress, this::settleMissingPairs);
    }

    private void takeOffsets(OffsetChanges.Page page) {
        if (page.revision().history() != known.history()) {
            pairs = new HashSet<>();
            others.onNewHistory();
        }
        movedBack |= pairs != null && store.isAheadOf(page.changed());
        store.apply(page.changed());
        known = page.revision();
        if (pairs != null) {
            pairs.addAll(page.changed().keySet());
            hasAllPairs = page.complete();
        }
    }

    /** Offers the master the offsets that it lacks, and drops those that it does not take. */
    private Next settleMissingPairs() throws IOException {
        Set<String> theirs = pairs;
        if (theirs == null || !hasAllPairs) {
            return finish();
        }
        Map<String, Map<Integer, Long>> missing = new HashMap<>(store.offsets());
        missing.keySet().removeAll(theirs);
        if (missing.isEmpty()) {
            return retain(theirs);
        }
        return when(() -> others.survivingPairs().isPresent(), TABLES_CHECK_MS, this::finish, () -> {
            missing.keySet().removeIf(others.survivingPairs().orElseThrow().negate());
            CompletableFuture<Set<String>> taken = master.restore(missing);
            return after(taken, () -> {
                theirs.addAll(Follower.resultOf(taken));
                movedBack |= !missing.isEmpty();
                return retain(theirs);
            });
        });
    }

    private Next retain(Set<String> theirs) throws IOException {
        term.change(() -> store.retain(theirs));
        pairs = null;
        return finish();
    }

    private Next finish() throws IOException {
        answered = true;
        if (pairs != null) {
            return new Pause(0);
        }
        if (movedBack) {
            // Covers a tail whose checkpoints could not be read before its truncation.
            movedBack = false;
            store.persist();
        }
        complete |= offsetsAsOf.isPresent();
        // A hand-over includes the queues: a topic may have been deleted just before it.
        return when(othersCompared, TABLES_CHECK_MS, () -> new Pause(0), () -> {
            handOver = offsetsAsOf.orElse(handOver);
            return new Pause(0);
        });
    }

    // ---- a master without an agent

    private Next fetch() {
        long beganMs = now();
        if (fetches.dueInMs(beganMs) > 0) {
            return new Pause(fetches.dueInMs(beganMs));
        }
        var response = master.allOffsets();
        return after(response, () -> {
            Reading<Map<String, Map<Integer, Long>>, P> reading = Follower.resultOf(response);
            fetches.onCopied(beganMs, now());
            // Such a broker responds in any role, and does not tell of a restart.
            sameHistory = false;
            if (!log.isReplicating()) {
                held = null;
            }
            Runnable take = () -> {
                store.apply(reading.offsets());
                // Such a master does not tell which resets are still pending.
                store.dropPendingResets();
            };
            Update update =
                    update(log.newestKnownEpoch(), reading, take, reading.progress(), OptionalLong.of(handOver));
            return offer(update, reading.progress(), () -> {
                answered = true;
                complete = offsetsAsOf.isPresent();
                return new Pause(0);
            });
        });
    }

    // ---- the wait for the log

    private Update update(long history, Reading<?, P> reading, Runnable takeOffsets, P read, OptionalLong asOf) {
        return new Update(history, reading.logEnd(), reading.promotedEpoch(), () -> {
            takeOffsets.run();
            store.takeProgress(read);
            offsetsAsOf = asOf;
            onCurrent.accept(now() + (hasAgent ? 0 : fetches.dueInMs(now())));
        });
    }

    /**
     * Applies an update when the log has got as far, in this round or a later one. While an earlier update is held, the new one is dropped,
     * and is read again. That way a slave that always lags makes progress too.
     */
    private Next offer(Update fresh, P read, Phase then) throws IOException {
        masterLogEnd = fresh.logEnd();
        // A master that has restarted may have lost what the held update waits for, and written something else there.
        Update earlier =
                held != null && held.history() == fresh.history() && held.logEnd() <= fresh.logEnd() ? held : null;
        Update due = earlier == null ? fresh : earlier;
        held = due;
        Phase lagging = () -> {
            if (arrives(due)) {
                term.change(() -> store.lookAhead(Optional.of(read)));
            }
            return then.run();
        };
        return when(() -> copiedEnd(due) >= due.logEnd(), LOG_CHECK_MS, lagging, () -> {
            held = null;
            term.change(due.apply());
            if (earlier != null) {
                return lagging.run();
            }
            term.change(() -> store.lookAhead(Optional.empty()));
            return then.run();
        });
    }

    /** Until copying has begun, or has resumed after a break in the master's history, the log may hold what the master does not have. */
    private long copiedEnd(Update due) {
        return (complete && sameHistory) || arrives(due) ? log.end() : -1;
    }

    /** Whether the log that the update counts in is arriving. */
    private boolean arrives(Update due) {
        return log.isReplicating() && log.newestKnownEpoch() >= due.promotedEpoch();
    }

    // ---- phases

    private Next after(CompletableFuture<?> response, Phase then) {
        phase = then;
        return new Await(response);
    }

    /** Continues when the condition holds, or otherwise after {@link #ASK_PERIOD_MS}. */
    private Next when(BooleanSupplier condition, long checkMs, Phase otherwise, Phase then) throws IOException {
        return check(condition, checkMs, now() + ASK_PERIOD_MS, otherwise, then);
    }

    private Next check(BooleanSupplier condition, long checkMs, long untilMs, Phase otherwise, Phase then)
            throws IOException {
        if (condition.getAsBoolean()) {
            return then.run();
        } else if (now() >= untilMs) {
            return otherwise.run();
        }
        phase = () -> check(condition, checkMs, untilMs, otherwise, then);
        return new Pause(checkMs);
    }

    private long now() {
        return nowMs.getAsLong();
    }

    /** Nothing is changed after the return. */
    public void end() {
        term.end();
    }

    /** Whether the offsets were once equal to the master's. */
    public boolean complete() {
        return complete;
    }

    /** Whether the master has responded to the last request. */
    public boolean answered() {
        return answered;
    }

    /** As of the master's last response; 0 before the first. */
    public long masterLogEnd() {
        return masterLogEnd;
    }

    public void fetchAllOffsetsAgain() {
        rewinds.incrementAndGet();
    }
}
