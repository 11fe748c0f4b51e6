package io.mqcontroller.controller.state;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Ties a replica's id to its broker.
 *
 * @param hosts the IP addresses from which the broker connects, the newest first. A machine with several interfaces may use another one
 *     for each controller
 * @param secretHash SHA-256, in hexadecimal, of the secret with which its agent proves a change of host; "" if it has none
 */
@NullMarked
public record Binding(List<String> hosts, String secretHash) {
    /** Of a replica that has not connected since admissions began. */
    public static final Binding NONE = new Binding(List.of(), "");

    public Binding {
        hosts = List.copyOf(hosts);
    }
}
