package io.mqcontroller.agent.core;

import java.util.Objects;

/**
 * The outcome of an order to hand over.
 *
 * @param order the newest that has ended; 0: none
 * @param to the replica that is to be elected; 0: none in particular
 * @param failed why it was given up, with the reason by name first; empty: it was not
 * @param seeksSuccessor whether this master is about to stop, and asks the leader which slave should succeed it
 * @param successor in place of {@code to} at a stop. For {@code to} a leader would ignore a pause of elections, and might elect
 *     the stopping master again
 * @param pausedMs how long writes had been paused when the master gave up its role; 0 if it has not
 */
public record HandOverReport(
        long order, long to, String failed, boolean seeksSuccessor, long successor, long pausedMs) {
    public static final HandOverReport NONE = new HandOverReport(0, 0, "");

    public HandOverReport {
        Objects.requireNonNull(failed, "failed");
    }

    /** The report of an agent that neither stops nor resigns. */
    public HandOverReport(long order, long to, String failed) {
        this(order, to, failed, false, 0, 0);
    }
}
