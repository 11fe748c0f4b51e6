package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.mqcontroller.agent.spi.AgentListener;
import java.lang.reflect.Proxy;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class AgentFailureTest {
    private final BlockingQueue<Throwable> uncaught = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((ended, cause) -> uncaught.add(cause));
        return thread;
    });

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void aPeriodicTaskOutlivesAnExceptionButNotAnError() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        Runnable task = () -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("passes");
            } else if (runs.get() == 2) {
                throw new InternalError("a fault occurred in an unsafe memory access operation");
            }
            throw new StackOverflowError("stays");
        };
        AgentListener silent = (AgentListener) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {AgentListener.class}, (proxy, method, arguments) -> null);

        timer.scheduleWithFixedDelay(AgentFailure.ifBreaks(task, silent), 0, 1, TimeUnit.MILLISECONDS);

        AgentFailure failure = assertInstanceOf(AgentFailure.class, uncaught.poll(60, TimeUnit.SECONDS));
        assertInstanceOf(StackOverflowError.class, failure.getCause());
    }
}
