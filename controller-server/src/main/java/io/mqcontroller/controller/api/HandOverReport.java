package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import java.util.Objects;
import java.util.Optional;

/**
 * An agent's report on its orders to hand over.
 *
 * @param known whether the agent can hand over
 * @param order number of the newest order that was carried out or given up; 0: none
 * @param to the replica that a resigning master hands over to: it has the master's whole log
 * @param failed why that order was given up, beginning with the reason by name; empty: it was not
 * @param seeksSuccessor whether the master is about to stop, and asks which slave should succeed it
 * @param successor in place of {@code to}, from a master that stops and so cannot take the role back
 * @param pausedMs how long the resigning master had paused its writes; 0 if that is not known
 */
public record HandOverReport(
        boolean known,
        long order,
        Optional<BrokerId> to,
        String failed,
        boolean seeksSuccessor,
        Optional<BrokerId> successor,
        long pausedMs) {
    /** The report of an agent that can't hand over. */
    public static final HandOverReport NONE = new HandOverReport(false, 0, Optional.empty(), "");

    public HandOverReport {
        Objects.requireNonNull(to, "to");
        Objects.requireNonNull(failed, "failed");
    }

    /** The report of an agent that is not stopping. */
    public HandOverReport(boolean known, long order, Optional<BrokerId> to, String failed) {
        this(known, order, to, failed, false, Optional.empty(), 0);
    }
}
