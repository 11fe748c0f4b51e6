package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.spi.AgentListener;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class AgentFailureTest {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void aPeriodicTaskIsLoggedAndRunsAgainWhateverItThrows() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        Runnable task = () -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("passes");
            } else if (runs.get() == 2) {
                throw new InternalError("a fault occurred in an unsafe memory access operation");
            }
            throw new OutOfMemoryError("unable to create native thread");
        };
        CountDownLatch warnings = new CountDownLatch(4);
        AgentListener log = (AgentListener) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {AgentListener.class}, (proxy, method, arguments) -> {
                    warnings.countDown();
                    return null;
                });

        timer.scheduleWithFixedDelay(AgentFailure.logged(task, log), 0, 1, TimeUnit.MILLISECONDS);

        assertTrue(warnings.await(10, TimeUnit.SECONDS));
    }
}
