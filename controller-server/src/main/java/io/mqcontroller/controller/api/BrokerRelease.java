package io.mqcontroller.controller.api;

import java.util.Objects;

/**
 * Names the release of a broker, as its agent reports it.
 *
 * @param version such as "5.5.1"; empty: not known
 * @param warning one sentence if the agent was not tested with this release; otherwise empty
 */
public record BrokerRelease(String version, String warning) {
    public static final BrokerRelease UNKNOWN = new BrokerRelease("", "");

    public BrokerRelease {
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(warning, "warning");
    }
}
