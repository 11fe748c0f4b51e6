package io.mqcontroller.controller.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Settings that say who has which role, and whether it matters.
 *
 * @param brokers what brokers sign with, and controllers among themselves
 * @param whitelist codes of RocketMQ's requests that need no right
 * @param users file with more users
 */
public record AccessSettings(
        Demand demand,
        Optional<Credentials> brokers,
        Optional<Credentials> operator,
        SortedSet<Integer> whitelist,
        Optional<Path> users,
        List<CertificateRole> certificates) {
    public AccessSettings {
        whitelist = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(whitelist));
        certificates = List.copyOf(certificates);
    }

    /** Whether requests without the right to them are refused. */
    public enum Demand {
        FALSE,
        /** Except for those of trusted hosts, and those that every host may send. */
        PROTECTED,
        /** Except for those of registered replicas during a grace period. */
        TRUE,
        /** At once. */
        FORCE
    }

    static AccessSettings of(EffectiveValues values) {
        return new AccessSettings(
                values.get(SecuritySettings.AUTHENTICATION),
                values.find(SecuritySettings.BROKERS),
                values.find(SecuritySettings.OPERATOR),
                values.find(SecuritySettings.WHITELIST).orElseGet(TreeSet::new),
                values.find(SecuritySettings.USERS),
                values.find(SecuritySettings.CERTIFICATE_ROLES).orElse(List.of()));
    }
}
