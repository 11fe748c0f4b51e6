package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.Unfitness.Code;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Probes whether the broker's store is fit for a master, and remembers the last result. A probe that does not come back
 * tells as much as one that fails: the disk hangs.
 */
final class StoreProbe implements Runnable {
    private static final long HANGS_AFTER_MS = 5_000;

    private final BrokerReplica replica;
    private volatile Optional<Unfitness> unfit = Optional.empty();
    private volatile long beganNanos;
    private volatile boolean running;

    /** Counts the times at which all earlier probes have become void. */
    private long generation;

    private boolean master;

    StoreProbe(BrokerReplica replica) {
        this.replica = replica;
    }

    /** Blocks as long as the store does. */
    @Override
    public void run() {
        long began = generation();
        beganNanos = System.nanoTime();
        running = true;
        try {
            take(began, replica.probeFitness());
        } catch (RuntimeException | Error e) {
            take(began, Code.STORE_FAILING.because("the store could not be probed: " + e));
        } finally {
            running = false;
        }
    }

    private synchronized long generation() {
        return generation;
    }

    private synchronized void take(long began, Optional<Unfitness> found) {
        if (began == generation) {
            unfit = found;
        }
    }

    /**
     * Drops what was found of a slave, such as a queue that differed from its master's. The controllers would replace the new master for
     * it. To be called before and after a promotion. Returns whether the result has changed.
     */
    synchronized boolean onPromotion(boolean finished) {
        Optional<Unfitness> before = unfit;
        if (!master) {
            generation++;
            unfit = replica.storeCondition().rejection().flatMap(Code.STORE_FAILING::because);
        }
        master |= finished;
        return !unfit.equals(before);
    }

    synchronized void onDemotion() {
        master = false;
    }

    /** Why this replica should not be master; empty: no reason. */
    Optional<Unfitness> unfit() {
        boolean hangs = running && System.nanoTime() - beganNanos > TimeUnit.MILLISECONDS.toNanos(HANGS_AFTER_MS);
        return hangs ? Code.STORE_HUNG.because("the store is not responding") : unfit;
    }
}
