package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.jobs.Activity;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects two stages of the timer's delivery. Its consumers rest while it is empty, although they ask to wait only for 10 or 100 ms. */
@NullMarked
@SuppressWarnings("serial")
class RestingQueue<E> extends LinkedBlockingDeque<E> {
    /** As in RocketMQ. */
    private static final int CAPACITY = 1_024;

    private final Activity activity = new Activity();

    RestingQueue() {
        super(CAPACITY);
    }

    @Override
    public void put(E element) throws InterruptedException {
        super.put(element);
        activity.wake();
    }

    @Override
    public boolean offer(E element, long timeout, TimeUnit unit) throws InterruptedException {
        boolean added = super.offer(element, timeout, unit);
        activity.wake();
        return added;
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        return activity.rest(() -> !isEmpty(), Activity.CHECK_MS) ? poll() : super.poll(timeout, unit);
    }

    /** RocketMQ clears the queue only just before it stops the consumers. */
    @Override
    public void clear() {
        activity.end();
        super.clear();
    }
}
