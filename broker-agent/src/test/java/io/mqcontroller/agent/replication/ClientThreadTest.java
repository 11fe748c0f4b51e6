package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Stops the replication in each of its waits, which last an hour here. */
@NullMarked
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientThreadTest {
    private static final long HOUR_MS = 3_600_000;

    private final ClientThread thread = new ClientThread();
    private final CountDownLatch reached = new CountDownLatch(1);

    @AfterEach
    void close() {
        thread.close();
    }

    @Test
    void aWakeUpJustBeforeThePauseIsNotLostAndAStopEndsTheNextOne() throws InterruptedException {
        thread.start(() -> {
            thread.wakeUp();
            thread.pause(HOUR_MS);
            reached.countDown();
            thread.pause(HOUR_MS);
            thread.pause(HOUR_MS);
        });
        reached.await();

        thread.stop(() -> assertTrue(thread.isStopped()));
    }

    @Test
    void aStopInterruptsAnAttemptAndNothingAfterIt() throws InterruptedException {
        AtomicBoolean stillInterrupted = new AtomicBoolean(true);
        thread.start(() -> {
            try {
                thread.interruptibly(() -> {
                    reached.countDown();
                    while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(HOUR_MS));
                    }
                    return false;
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            stillInterrupted.set(Thread.currentThread().isInterrupted());
        });
        reached.await();

        thread.stop(() -> {});

        assertFalse(stillInterrupted.get(), "the interrupt would close the next file");
    }

    @Test
    void aNewRoleStartsNoThread() {
        Set<Thread> used = ConcurrentHashMap.newKeySet();
        for (int role = 0; role < 3; role++) {
            thread.start(() -> used.add(Thread.currentThread()));
            thread.stop(() -> {});
        }
        assertEquals(1, used.size());
    }
}
