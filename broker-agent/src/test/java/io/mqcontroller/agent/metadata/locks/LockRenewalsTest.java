package io.mqcontroller.agent.metadata.locks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LockRenewalsTest {
    private final Map<String, String> holders = new HashMap<>();
    private final List<CompletableFuture<Void>> replications = new ArrayList<>();
    private long nowMs;
    private LockRenewals renewals = withLifetime(60_000);

    @Test
    void aRenewalWaitsOnlyIfTheConfirmedLockCouldExpireWhileItIsTrusted() {
        assertTrue(waits("x", "q"));
        confirmAll();
        nowMs = 20_000;
        assertFalse(waits("x", "q"));
        nowMs = 40_000;
        assertTrue(waits("x", "q"), "the slaves have not confirmed the last renewal");
        confirmAll();
        nowMs = 60_000;
        assertFalse(waits("x", "q"));
    }

    @Test
    void aLateConfirmationCountsFromItsRequest() {
        waits("x", "q");
        nowMs = 26_000;
        confirmAll();
        assertTrue(waits("x", "q"));
    }

    @Test
    void oneNewQueueMakesTheWholeRequestWait() {
        waits("x", "q");
        confirmAll();
        assertTrue(waits("x", "q", "r"));
    }

    @Test
    void aLockThatWasReleasedIsNewEvenIfItsConfirmationArrivesAfterwards() {
        waits("x", "q");
        holders.remove("q");
        renewals.endLostTenures(List.of("q"));
        confirmAll();
        assertTrue(waits("x", "q"));
        assertTrue(waits("x", "q"));
    }

    @Test
    void theNextHolderWaits() {
        waits("x", "q");
        confirmAll();
        holders.remove("q");
        assertTrue(waits("y", "q"));
    }

    @Test
    void everyRenewalWaitsIfLocksExpireSooner() {
        renewals = withLifetime(30_000);
        waits("x", "q");
        confirmAll();
        assertTrue(waits("x", "q"));
    }

    private LockRenewals withLifetime(long lifetimeMs) {
        return new LockRenewals(lifetimeMs, key -> Optional.ofNullable(holders.get(key)), () -> nowMs);
    }

    private boolean waits(String client, String... queues) {
        List<String> keys = List.of(queues);
        long requestedMs = renewals.endLostTenures(keys);
        keys.forEach(key -> holders.put(key, client));
        CompletableFuture<Void> replicated = new CompletableFuture<>();
        replications.add(replicated);
        return !renewals.confirm(client, keys, requestedMs, () -> replicated).isDone();
    }

    private void confirmAll() {
        replications.forEach(replicated -> replicated.complete(null));
    }
}
