package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.spi.WritePermit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Counts the writes between the check of the permit and the append. A thread that has passed the check may be held up
 * there and append when the broker copies the log of another master already, which would put a message into the copy
 * that no other replica has.
 */
public final class WritesInProgress {
    /** Longer than a write waits for replicas ({@code slaveTimeout}). */
    private static final long WRITES_END_WITHIN_MS = 5_000;

    private final WritePermit permit;
    private final AtomicInteger running = new AtomicInteger();
    /** The writes of clients among them that got a ticket. */
    private final AtomicInteger begun = new AtomicInteger();

    private final ThreadLocal<Boolean> begunHere = ThreadLocal.withInitial(() -> false);

    @SuppressWarnings("ThreadLocalUsage") // Each broker has its own.
    private final ThreadLocal<Boolean> copiesHere = ThreadLocal.withInitial(() -> false);

    private volatile boolean ownWritesPass;

    public WritesInProgress(WritePermit permit) {
        this.permit = permit;
    }

    /** Counts a write and returns its ticket; {@link #end} must follow, whatever the ticket. */
    public long begin() {
        // Counted before the check: a thread that revokes the permit and then sees no write running knows that none
        // will append.
        running.incrementAndGet();
        long ticket = permit.enter();
        setBegunHere(ticket != WritePermit.REFUSED);
        return ticket;
    }

    /** The same for a client's request. A commit and a send-back bring no message: they store an accepted one again. */
    long begin(int requestCode) {
        copiesHere.set(requestCode == RequestCode.END_TRANSACTION || requestCode == RequestCode.CONSUMER_SEND_MSG_BACK);
        return begin();
    }

    public void end() {
        copiesHere.set(false);
        setBegunHere(false);
        running.decrementAndGet();
    }

    private void setBegunHere(boolean now) {
        if (hasBegunHere() != now) {
            begunHere.set(now);
            begun.addAndGet(now ? 1 : -1);
        }
    }

    /** Counts a write of the broker itself. The append must check the permit. */
    <T> T counting(Supplier<T> append) {
        running.incrementAndGet();
        try {
            return append.get();
        } finally {
            running.decrementAndGet();
        }
    }

    /** Whether this thread is storing what a client has sent. */
    boolean hasBegunHere() {
        return begunHere.get();
    }

    /** Whether this thread is storing a message that the group has not accepted before. */
    boolean acceptsHere() {
        return hasBegunHere() && !copiesHere.get();
    }

    /** Whether a write that comes now would get a ticket. */
    public boolean mayBegin() {
        return permit.enter() != WritePermit.REFUSED;
    }

    /**
     * Whether a message may be appended. A pause stops appends only when the last write of a client has ended, because a request
     * can continue on another thread.
     */
    boolean mayAppend() {
        return begun.get() > 0 || ownWritesPass ? permit.mayAppend() : mayBegin();
    }

    /** Exempts the broker's own writes from a pause while this task runs. */
    void letOwnWritesPass(Runnable task) {
        ownWritesPass = true;
        try {
            task.run();
        } finally {
            ownWritesPass = false;
        }
    }

    boolean mayAcknowledge(long ticket) {
        return permit.holds(ticket);
    }

    /** Fails a role switch that would let a late write into a log which the next master does not have. */
    public void awaitNoneOrThrow() {
        if (!awaitNone(WRITES_END_WITHIN_MS)) {
            throw new IllegalStateException(
                    "a write that began with a permit has not ended within " + WRITES_END_WITHIN_MS + " ms");
        }
    }

    /** Waits until no write is running that saw the permit before it was revoked; false when the time is over. */
    boolean awaitNone(long withinMs) {
        return Wait.despiteInterrupts(() -> running.get() <= 0, withinMs);
    }
}
