package io.mqcontroller.agent.clients.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RouteHandoverTest {
    @Test
    void lastsUntilTheNameServersNameAnotherMaster() {
        AtomicInteger lookups = new AtomicInteger();
        CompletableFuture<Integer> lookupsAtTheEnd = new RouteHandover(() -> lookups.incrementAndGet() < 3, 600_000)
                .begin()
                .thenApply(done -> lookups.get());
        await().until(lookupsAtTheEnd::isDone);
        assertEquals(3, lookupsAtTheEnd.join());
    }

    @Test
    void asksNoNameServerDuringItsDelay() {
        AtomicInteger lookups = new AtomicInteger();
        CompletableFuture<Void> handover =
                new RouteHandover(() -> lookups.incrementAndGet() < 0, 50).beginAfter(600_000);
        await().until(handover::isDone);
        assertEquals(0, lookups.get());
    }

    @Test
    void endsAlthoughANameServerHangs() {
        CompletableFuture<Boolean> response = new CompletableFuture<>();
        CompletableFuture<Void> handover = new RouteHandover(response::join, 50).begin();
        await().until(() -> handover.isDone() && !handover.isCompletedExceptionally());
        response.complete(true);
    }
}
