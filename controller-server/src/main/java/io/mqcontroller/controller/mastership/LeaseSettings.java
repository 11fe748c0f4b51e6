package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.shared.config.SettingValues;

/**
 * Length of the leases under which masters may take writes without hearing from the leader.
 *
 * @param leaseMs length, counted by the agent from the sending of its heartbeat
 */
public record LeaseSettings(long leaseMs) {
    public static final LeaseSettings DEFAULT = new LeaseSettings(SettingValues.DEFAULTS.get(Settings.MASTER_LEASE));

    /** Margin for clocks that differ in speed by a tenth, and for the agent to act. */
    private static final long DRIFT_SHARE = 10;

    private static final long DRIFT_MS = 50;

    public LeaseSettings {
        if (leaseMs < 1) {
            throw new IllegalArgumentException("a lease of " + leaseMs + " ms");
        }
    }

    /** Returns the longer of these leases and leases of {@code otherMs}. */
    LeaseSettings orLonger(long otherMs) {
        return new LeaseSettings(Math.max(leaseMs, otherMs));
    }

    /**
     * How long the leader takes a lease for valid, counted from the receipt of the heartbeat: never less than the agent
     * does.
     */
    public long countedMs() {
        return leaseMs + leaseMs / DRIFT_SHARE + DRIFT_MS;
    }
}
