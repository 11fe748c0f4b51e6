package io.mqcontroller.controller.config;

import java.util.Locale;
import java.util.Objects;

/**
 * Says which role a certificate has.
 *
 * @param name a whole name in the certificate, or {@code *.} and a domain for the names directly below it
 */
public record CertificateRole(UserRole role, String name) {
    public CertificateRole {
        Objects.requireNonNull(role, "role");
        if (!name.matches("(\\*\\.)?[^*\\s]+")) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" must be a full name, or *. and a domain, such as *.brokers.example");
        }
    }

    /** Whether a name in a certificate is meant. */
    public boolean matches(String presented) {
        if (!name.startsWith("*.")) {
            return name.equalsIgnoreCase(presented);
        }
        int dot = presented.indexOf('.');
        return dot > 0
                && presented
                        .substring(dot)
                        .toLowerCase(Locale.ROOT)
                        .equals(name.substring(1).toLowerCase(Locale.ROOT));
    }
}
