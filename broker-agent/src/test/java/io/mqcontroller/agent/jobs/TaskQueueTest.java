package io.mqcontroller.agent.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
    private final List<Integer> done = new ArrayList<>();

    @Test
    void tasksRunInOrderAlsoAfterAFailure() {
        TaskQueue queue = new TaskQueue(JobKind.FORWARD);
        queue.execute(() -> {
            throw new InternalError("a page of a truncated file");
        });
        IntStream.range(0, 10_000).forEach(number -> queue.execute(() -> done.add(number)));

        finish(queue);
        assertEquals(IntStream.range(0, 10_000).boxed().toList(), done);
    }

    @Test
    void aFullQueueRejectsATaskOrDropsItsOldest() {
        TaskQueue queue = new TaskQueue(JobKind.FORWARD, 2);
        Semaphore first = new Semaphore(0);
        queue.execute(first::acquireUninterruptibly);
        queue.execute(() -> done.add(1));
        queue.execute(() -> done.add(2));

        assertThrows(RejectedExecutionException.class, () -> queue.execute(() -> done.add(3)));
        queue.replaceOldestIfFull(() -> done.add(4));
        first.release();
        finish(queue);
        assertFalse(queue.offer(() -> done.add(5)));
        assertEquals(List.of(2, 4), done);
    }

    private static void finish(TaskQueue queue) {
        queue.shutdown();
        assertTrue(queue.awaitTermination(1, TimeUnit.MINUTES));
    }
}
