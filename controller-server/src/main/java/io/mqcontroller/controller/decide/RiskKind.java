package io.mqcontroller.controller.decide;

import org.jspecify.annotations.NullMarked;

/** Lists the risks of a group, in the order in which tools show them. The names are codes that users rely on. */
@NullMarked
public enum RiskKind {
    /** Comes first, because the operator believes the setting to be effective. */
    MISSPELT_SETTING,
    SETTING_REJECTED,
    SETTINGS_UNRECORDED,
    RESTART_PENDING,
    SETTINGS_NOT_COVERED,
    SETTINGS_DIFFER,
    BEING_ADDED,
    BEING_RETIRED,
    WEAK_DURABILITY,
    FORCED_CLEANING,
    SHORT_RETENTION,
    CLIENT_PAUSE_UNKNOWN,
    CLIENT_PAUSE,
    HUNG_MASTER_NOT_KILLED,
    COMPANION_NOT_READY,
    SHARED_MACHINE,
    FORGOTTEN_DRAIN,
    FLAPPING,
    CLIENTS_WITHOUT_TLS,
    CLIENTS_WITH_FAILOVER_BUG,
    UNTESTED_RELEASE;

    /** The value of {@code Risk.severity}. */
    public String severity() {
        return this == CLIENT_PAUSE_UNKNOWN || this == CLIENT_PAUSE ? "info" : "warning";
    }
}
