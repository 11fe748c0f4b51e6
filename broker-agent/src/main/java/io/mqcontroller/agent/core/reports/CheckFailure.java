package io.mqcontroller.agent.core.reports;

import org.jspecify.annotations.NullMarked;

/**
 * Says why an address could not be used.
 *
 * @param brokerId the replica that advertises the address, or {@link #NAME_SERVER}
 */
@NullMarked
public record CheckFailure(long brokerId, String address, String reason) {
    public static final long NAME_SERVER = 0;
}
