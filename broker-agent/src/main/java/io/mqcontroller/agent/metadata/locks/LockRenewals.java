package io.mqcontroller.agent.metadata.locks;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the holder of a queue lock renew it without waiting for the slaves. That is safe while the lock that the slaves have confirmed
 * outlasts the time for which the consumer trusts the renewal: the next master then grants the queue to no other consumer too early.
 */
@NullMarked
public final class LockRenewals {
    /** A consumer trusts a lock for 30 s from the response, which takes some time too. */
    private static final long TRUSTED_MS = 35_000;

    private final long windowMs;
    private final Function<String, Optional<String>> holderOf;
    private final LongSupplier nowMs;
    private final Map<String, Tenure> tenures = new HashMap<>();

    /** One consumer's uninterrupted possession of one lock. */
    private static final class Tenure {
        final String holder;
        long safeUntilMs = Long.MIN_VALUE;

        Tenure(String holder) {
            this.holder = holder;
        }
    }

    /** @param lifetimeMs after which a broker lets a lock expire */
    public LockRenewals(long lifetimeMs, Function<String, Optional<String>> holderOf, LongSupplier nowMs) {
        this.windowMs = lifetimeMs - TRUSTED_MS;
        this.holderOf = holderOf;
        this.nowMs = nowMs;
    }

    /**
     * To be called before RocketMQ processes a request to lock or unlock, and after the latter. Returns the time, which is no later than
     * that of the lock.
     */
    public synchronized long endLostTenures(Collection<String> keys) {
        for (String key : keys) {
            Tenure tenure = tenures.get(key);
            if (tenure != null && !holderOf.apply(key).equals(Optional.of(tenure.holder))) {
                tenures.remove(key);
            }
        }
        return nowMs.getAsLong();
    }

    /** Begins the replication of granted locks, and returns what their response must wait for. */
    public synchronized CompletableFuture<Void> confirm(
            String client, Collection<String> granted, long requestedMs, Supplier<CompletableFuture<Void>> replicate) {
        var held = granted.stream()
                .map(key -> tenures.compute(
                        key, (same, old) -> old != null && old.holder.equals(client) ? old : new Tenure(client)))
                .toList();
        boolean safe = held.stream().allMatch(tenure -> nowMs.getAsLong() < tenure.safeUntilMs);
        CompletableFuture<Void> replicated = replicate.get().thenRun(() -> extend(held, requestedMs + windowMs));
        return safe ? CompletableFuture.completedFuture(null) : replicated;
    }

    private synchronized void extend(Collection<Tenure> confirmed, long untilMs) {
        confirmed.forEach(tenure -> tenure.safeUntilMs = Math.max(tenure.safeUntilMs, untilMs));
    }

    public synchronized void clear() {
        tenures.clear();
    }
}
