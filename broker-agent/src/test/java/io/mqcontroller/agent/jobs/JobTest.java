package io.mqcontroller.agent.jobs;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobTest {
    private static final long NEVER_MS = TimeUnit.DAYS.toMillis(1);

    private final JobScope scope = new JobScope();
    private final CountDownLatch disk = new CountDownLatch(1);
    private final AtomicInteger rounds = new AtomicInteger();

    @AfterEach
    void end() {
        disk.countDown();
        scope.endAndWait(60_000);
    }

    @Test
    void aRoundIsRepeatedWhateverItThrows() {
        List<Throwable> thrown = List.of(
                new IOException("no master"),
                new IllegalStateException(),
                new InternalError("a page of a truncated file"),
                new OutOfMemoryError("unable to create native thread"),
                new NoClassDefFoundError(),
                new AssertionError());
        List<Throwable> seen = new CopyOnWriteArrayList<>();
        scope.add(JobKind.COMPARE_QUEUES).onFailure(seen::add).start(() -> {
            int round = rounds.getAndIncrement();
            if (round == thrown.size()) {
                return NEVER_MS;
            } else if (thrown.get(round) instanceof Error error) {
                throw error;
            }
            throw (Exception) thrown.get(round);
        });

        await().until(() -> rounds.get() > thrown.size());
        assertEquals(thrown, seen);
    }

    @Test
    void aWakeEndsAPauseOrTheNextOne() throws InterruptedException {
        Semaphore begun = new Semaphore(0);
        Semaphore finish = new Semaphore(0);
        Job job = scope.add(JobKind.COMPARE_QUEUES).startAfter(NEVER_MS, () -> {
            begun.release();
            finish.acquire();
            return NEVER_MS;
        });

        job.wake();
        begun.acquire();
        job.wake();
        job.wake();
        assertEquals(0, begun.availablePermits(), "rounds never overlap");
        finish.release(2);
        begun.acquire();
        assertTrue(job.endAndWait(60_000));
        assertEquals(0, begun.availablePermits());
    }

    @Test
    void stalledDiskJobsDelayNoOtherWork() throws Exception {
        int stalled = 20;
        for (int i = 0; i < stalled; i++) {
            scope.add(JobKind.PROBE_STORE).repeatAfter(0, () -> {
                rounds.incrementAndGet();
                disk.await();
            });
        }
        await().until(() -> rounds.get() == stalled);

        for (JobKind kind : List.of(JobKind.CALL_DEADLINE, JobKind.FORWARD, JobKind.SYNC_LOG)) {
            CompletableFuture<String> thread = new CompletableFuture<>();
            kind.executeAfter(1, () -> thread.complete(Thread.currentThread().getName()));
            assertTrue(thread.get(1, TimeUnit.MINUTES).startsWith("mqagent-"));
        }
    }

    @Test
    void stalledRoundsHoldUpNoOtherRoundOfTheirTick() {
        int stalled = 20;
        for (int i = 0; i < stalled; i++) {
            scope.add(JobKind.PROBE_STORE).repeatAfter(100, () -> {
                rounds.incrementAndGet();
                disk.await();
            });
        }

        await().atMost(1, TimeUnit.MINUTES).until(() -> rounds.get() == stalled);
    }

    @Test
    void theRoundsOfATickShareAThread() {
        // A starved machine may reach the next tick first.
        await().atMost(1, TimeUnit.MINUTES).until(() -> {
            Set<Thread> threads = ConcurrentHashMap.newKeySet();
            CountDownLatch done = new CountDownLatch(10);
            for (int i = 0; i < 10; i++) {
                scope.add(JobKind.PROBE_STORE).startAfter(100, () -> {
                    threads.add(Thread.currentThread());
                    done.countDown();
                    Wait.pause(1);
                    return NEVER_MS;
                });
            }
            done.await();
            return threads.size() == 1;
        });
    }

    @Test
    void anOpenRoundHoldsNoThreadAndFailsLikeAnother() throws InterruptedException {
        BlockingQueue<CompletableFuture<Long>> polls = new LinkedBlockingQueue<>();
        BlockingQueue<Throwable> seen = new LinkedBlockingQueue<>();
        scope.add(JobKind.KEEP_ALIVE).onFailure(seen::add).startAsync(0, () -> {
            CompletableFuture<Long> poll = new CompletableFuture<>();
            polls.add(poll);
            return poll.thenApply(pauseMs -> pauseMs);
        });
        CompletableFuture<Long> first = polls.take();
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("mqagent-keep-alive")));

        IOException failure = new IOException("no response");
        first.completeExceptionally(failure);
        assertSame(failure, seen.take());
        polls.take().complete(NEVER_MS);
    }

    @Test
    void theEndOfAScopeEndsItsJobsAndLaterOnes() {
        Job running = scope.add(JobKind.PROBE_STORE).repeatAfter(0, () -> {
            rounds.incrementAndGet();
            disk.await();
        });
        await().until(() -> rounds.get() == 1);

        scope.end();
        assertFalse(running.endAndWait(0), "its round is still running");
        Job late = scope.add(JobKind.PROBE_STORE).repeatAfter(0, rounds::incrementAndGet);
        running.wake();
        disk.countDown();
        assertTrue(running.endAndWait(60_000) && late.endAndWait(60_000));
        assertEquals(1, rounds.get());
    }

    @Test
    void aKindWithoutAPeriodIsNoJob() {
        assertThrows(IllegalArgumentException.class, () -> new Job(JobKind.FORWARD));
    }
}
