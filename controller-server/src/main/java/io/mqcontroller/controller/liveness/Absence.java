package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.state.Observed;
import org.jspecify.annotations.NullMarked;

/**
 * Says why a replica is down, or seems to be.
 *
 * @param silentMs how long it had been silent when that was found; -1 without a heartbeat
 */
@NullMarked
public record Absence(Observed cause, long silentMs) {}
