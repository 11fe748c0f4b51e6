package io.mqcontroller.agent.runtime;

import java.util.function.LongSupplier;

/**
 * The permit of a broker to take writes: until when, and under which masterEpoch. The agent moves the end forward; the
 * broker need not be told when it has come, so a process that was frozen, or an agent that hangs, leaves a broker that
 * refuses writes by itself.
 *
 * <p>A write is safe when the broker does this, on whatever thread:
 *
 * <pre>
 * long ticket = permit.enter();
 * if (ticket == WritePermit.REFUSED) refuse;       // before anything is stored
 * store it, wait for replicas
 * if (!permit.holds(ticket)) answer with an error; // it is stored, and must not be acknowledged
 * </pre>
 *
 * <p>The ticket is the masterEpoch of the write's beginning. A write that began under one epoch is never acknowledged
 * under another: in between its message may have been truncated.
 */
public final class WritePermit {
    /** Ticket of a write that must not begin. */
    public static final long REFUSED = -1;

    /** {@code epoch} 0: nothing may be written, whatever the time. */
    private record Term(long epoch, boolean endless, long endsAtNanos) {}

    private static final Term NONE = new Term(0, false, 0);

    private final LongSupplier revokedEpoch;
    private volatile Term term = NONE;
    private volatile boolean paused;
    private volatile Runnable opened = () -> {};

    public WritePermit() {
        this(() -> 0);
    }

    /**
     * A permit that can also be ended from outside the process, as while that stands still.
     *
     * @param revokedEpoch permits under this masterEpoch and those before it are over; asked at each look
     */
    public WritePermit(LongSupplier revokedEpoch) {
        this.revokedEpoch = revokedEpoch;
    }

    /** @param listener runs on the agent's thread when writes may begin again, and must not block */
    public void onOpen(Runnable listener) {
        opened = listener;
    }

    /** The ticket of a write that begins now, or {@link #REFUSED}. */
    public long enter() {
        Term now = term;
        return runs(now) && !paused ? now.epoch() : REFUSED;
    }

    /** Whether a write that has entered may still be appended, although no other one may begin. */
    public boolean mayAppend() {
        return runs(term);
    }

    /** Whether a write with this ticket may be acknowledged now. */
    public boolean holds(long ticket) {
        Term now = term;
        return now.epoch() == ticket && runs(now);
    }

    /** Milliseconds left; 0 when it has run out or was never given, {@link Long#MAX_VALUE} when it has no end. */
    public long remainingMs() {
        Term now = term;
        if (!runs(now)) {
            return 0;
        }
        return now.endless() ? Long.MAX_VALUE : (now.endsAtNanos() - System.nanoTime()) / 1_000_000;
    }

    /**
     * Grants the permit until a time. The agent's thread only.
     *
     * @param epoch masterEpoch under which the broker is master, above 0
     * @param endsAtNanos on the clock of {@link System#nanoTime()}
     */
    public void grant(long epoch, long endsAtNanos) {
        begin(new Term(positive(epoch), false, endsAtNanos));
    }

    /** Grants a permit that ends only when the agent revokes it. The agent's thread only. */
    public void grantWithoutEnd(long epoch) {
        begin(new Term(positive(epoch), true, 0));
    }

    private void begin(Term next) {
        Term last = term;
        term = next;
        // Afterwards, because the last term may end right before it is replaced.
        if (!runs(last)) {
            opened.run();
        }
    }

    /** Revokes the permit: no write from now on. The agent's thread only. */
    public void revoke() {
        term = NONE;
    }

    /** Pauses the permit: no write begins from now on; those that have begun may end. Any thread. */
    public void pause() {
        paused = true;
    }

    /** Ends {@link #pause}. The agent's thread only. */
    public void resume() {
        paused = false;
        opened.run();
    }

    /** The masterEpoch under which the permit was ended from outside, or 0. */
    public long revokedEpoch() {
        return revokedEpoch.getAsLong();
    }

    private boolean runs(Term now) {
        return now.epoch() > revokedEpoch.getAsLong() && (now.endless() || now.endsAtNanos() - System.nanoTime() > 0);
    }

    private static long positive(long epoch) {
        if (epoch <= 0) {
            throw new IllegalArgumentException("a masterEpoch is above 0, this one is " + epoch);
        }
        return epoch;
    }
}
