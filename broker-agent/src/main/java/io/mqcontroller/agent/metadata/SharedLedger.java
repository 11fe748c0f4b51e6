package io.mqcontroller.agent.metadata;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ledger.Change;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.ledger.Standing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Shares a broker's {@link SlaveLedger} between threads, and completes a future for each wait that the ledger ends. No method blocks.
 *
 * <p>It has no timer. Each call lets the ledger see the time, and each {@code TableFeed} of a master calls at least once a second.
 */
@NullMarked
public final class SharedLedger {
    private final SlaveLedger ledger;
    private final Supplier<CommitRule> rule;
    private final LongSupplier nowMs;
    private final Consumer<String> endsWithholding;
    private final Map<Long, CompletableFuture<Outcome>> waiting = new HashMap<>();
    private final AtomicLong reelections = new AtomicLong();

    /** For a group in which every replica has the agent. */
    public SharedLedger(
            long firstNumber, Supplier<CommitRule> rule, LongSupplier nowMs, Consumer<String> endsWithholding) {
        this(firstNumber, slave -> false, rule, nowMs, endsWithholding);
    }

    /**
     * @param firstNumber see {@link SlaveLedger#SlaveLedger}
     * @param isUnmodified see there too; like {@code rule}, it must take no lock
     * @param rule is read under this object's lock, so it must take none
     * @param endsWithholding gets the cause when {@link #mayWithhold} has become false for the present former members
     */
    public SharedLedger(
            long firstNumber,
            LongPredicate isUnmodified,
            Supplier<CommitRule> rule,
            LongSupplier nowMs,
            Consumer<String> endsWithholding) {
        ledger = new SlaveLedger(firstNumber, isUnmodified);
        this.rule = rule;
        this.nowMs = nowMs;
        this.endsWithholding = endsWithholding;
    }

    /** @param question must neither block nor keep the ledger */
    public <T> T ask(Function<SlaveLedger, T> question) {
        T answer;
        Optional<String> cause;
        List<Runnable> completions = new ArrayList<>();
        synchronized (this) {
            ledger.observe(nowMs.getAsLong(), rule.get());
            boolean wasEnding = ledger.endOfWithholding().isPresent();
            answer = question.apply(ledger);
            for (SlaveLedger.Settled settled : ledger.settle()) {
                CompletableFuture<Outcome> wait = Objects.requireNonNull(waiting.remove(settled.ticket()));
                completions.add(() -> wait.complete(settled.outcome()));
            }
            cause = wasEnding ? Optional.empty() : ledger.endOfWithholding();
        }
        // Outside the lock, because they write responses.
        completions.forEach(Runnable::run);
        cause.ifPresent(endsWithholding);
        return answer;
    }

    public void tell(Consumer<SlaveLedger> report) {
        ask(ledger -> {
            report.accept(ledger);
            return true;
        });
    }

    /** See {@link SlaveLedger#await}. The future completes on the thread of any caller. */
    public CompletableFuture<Outcome> await(long term, Change change, long deadlineMs) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        tell(ledger -> waiting.put(ledger.await(term, change, deadlineMs), outcome));
        return outcome;
    }

    public long nowMs() {
        return nowMs.getAsLong();
    }

    /** The master continues its term under a new epoch. To be called before the commit rule changes. */
    public void onReelection() {
        reelections.incrementAndGet();
    }

    public long reelections() {
        return reelections.get();
    }

    public void lead() {
        tell(SlaveLedger::lead);
    }

    public void resign() {
        tell(SlaveLedger::resign);
    }

    public void expect(Set<Long> keptSlaves) {
        tell(ledger -> ledger.expect(keptSlaves));
    }

    public Standing review(long slave, Object connection, boolean learner) {
        return ask(ledger -> ledger.review(slave, connection, learner));
    }

    public boolean mayWithhold() {
        return ask(SlaveLedger::mayWithhold);
    }

    /** Ends the waits that the present time or a change of the commit rule has decided. */
    public void settle() {
        tell(ledger -> {});
    }
}
