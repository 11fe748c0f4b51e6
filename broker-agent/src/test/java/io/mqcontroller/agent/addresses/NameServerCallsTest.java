package io.mqcontroller.agent.addresses;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NullMarked
@Timeout(60)
class NameServerCallsTest {
    private static final long HOUR_MS = 3_600_000;

    private final Object monitor = new Object();
    private final NameServerCalls calls = new NameServerCalls(monitor);

    @Test
    void aHungNameServerDelaysNoOtherAndGetsItsCallsInOrder() throws InterruptedException {
        CompletableFuture<Void> recovery = new CompletableFuture<>();
        BlockingQueue<String> late = new LinkedBlockingQueue<>();
        for (String role : List.of("slave", "master")) {
            List<String> results = calls.callAll(
                    List.of("hung", "healthy"),
                    address -> {
                        if (address.equals("hung")) {
                            recovery.join();
                            late.add(role);
                        }
                        return Optional.of(address);
                    },
                    HOUR_MS);
            assertEquals(List.of("healthy"), results);
        }
        recovery.complete(null);
        assertEquals(List.of("slave", "master"), List.of(late.take(), late.take()));
    }

    @Test
    void theCallersMonitorIsFreeDuringACall() throws InterruptedException {
        synchronized (monitor) {
            assertEquals(List.of("only"), calls.callAll(List.of("only"), this::withMonitor, HOUR_MS));
        }
    }

    @Test
    void failuresEndTheWait() throws InterruptedException {
        assertEquals(List.of(), calls.callAll(List.of("a", "b"), address -> Optional.empty(), HOUR_MS));
    }

    private Optional<String> withMonitor(String address) {
        synchronized (monitor) {
            return Optional.of(address);
        }
    }
}
