package io.mqcontroller.controller.state;

import org.jspecify.annotations.NullMarked;

/**
 * Says whether a broker's store would accept a send, as its agent reports.
 *
 * @param rejection why it would not, or ""
 * @param diskNearlyFull whether a disk is close to the limit at which the store rejects sends
 */
@NullMarked
public record StoreCondition(String rejection, boolean diskNearlyFull) {
    public static final StoreCondition HEALTHY = new StoreCondition("", false);
}
