package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.runtime.WritePermit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

    /**
     * Bound while a thread runs a client's write that got a ticket, to whether it stores a copy. The hooks of the store need to know, and
     * RocketMQ passes them nothing but the message.
     */
    private final ScopedValue<Boolean> copiesHere = ScopedValue.newInstance();

    private volatile boolean ownWritesPass;

    public WritesInProgress(WritePermit permit) {
        this.permit = permit;
    }

    /** Serves or rejects a client's write. */
    @FunctionalInterface
    public interface Write<T extends @Nullable Object, X extends Exception> {
        /** @param ticket {@link WritePermit#REFUSED} without a permit */
        T run(long ticket) throws X;
    }

    /**
     * Counts a client's write while it runs on this thread.
     *
     * @param storesCopy whether it brings no message, but stores an accepted one again, as a commit and a send-back do
     */
    public <T extends @Nullable Object, X extends Exception> T run(boolean storesCopy, Write<T, X> write) throws X {
        // Counted before the check: a thread that revokes the permit and then sees no write running knows that none
        // will append.
        running.incrementAndGet();
        try {
            long ticket = permit.enter();
            return ticket == WritePermit.REFUSED ? write.run(ticket) : runWith(ticket, storesCopy, write);
        } finally {
            running.decrementAndGet();
        }
    }

    private <T extends @Nullable Object, X extends Exception> T runWith(
            long ticket, boolean storesCopy, Write<T, X> write) throws X {
        begun.incrementAndGet();
        try {
            return ScopedValue.where(copiesHere, storesCopy).call(() -> write.run(ticket));
        } finally {
            begun.decrementAndGet();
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
        return copiesHere.isBound();
    }

    /** Whether this thread is storing a message that the group has not accepted before. */
    boolean acceptsHere() {
        return hasBegunHere() && !copiesHere.get();
    }

    /** The ticket that a write would get now. It counts no write. */
    public long currentTicket() {
        return permit.enter();
    }

    /** Whether a write that comes now would get a ticket. */
    public boolean mayBegin() {
        return currentTicket() != WritePermit.REFUSED;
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
