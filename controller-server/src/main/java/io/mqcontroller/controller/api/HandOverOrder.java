package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;

/**
 * Order to a master to hand its role over to another replica.
 *
 * @param number unique in its group, over all leaders
 * @param limitMs for how long the master may pause writes
 * @param maxLagBytes that the other replica may lack at the start
 */
public record HandOverOrder(long number, BrokerId to, long limitMs, long maxLagBytes) {
    /** How long the master may prepare before it pauses writes. */
    public static final long PREPARE_MS = 8_000;

    /** Names the successor of a stopping master, which has its own limits. */
    public static HandOverOrder forStop(BrokerId to) {
        return new HandOverOrder(0, to, 0, 0);
    }
}
