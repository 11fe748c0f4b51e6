package io.mqcontroller.server.operators;

import org.jspecify.annotations.NullMarked;

/** Names what each storage format records, for {@code mqctl features}. Scripts rely on the names; no decision depends on them. */
@NullMarked
enum FormatUse {
    DRAINS(4, "drains of replicas and machines"),
    ACK_RULES(5, "a new leader knows which groups need not wait for the lease of a lost master"),
    PARTED_LOGS(6, "a replica with messages that its master lacks is remembered, and kept out of the set"),
    LOG_MARKS(
            7,
            "a replica that returns with less than it had is not elected, former members stay electable,"
                    + " losses are recorded, and elections can be paused"),
    LIFECYCLES(8, "the addition and the retirement of a group are recorded, and a retired group stays out"),
    GROUP_MINIMUM(9, "a group that has had three replicas in sync keeps its minInSyncReplicas of 2 across restarts"),
    BROKER_SETTINGS(9, "the controllers store central settings for the brokers"),
    SERVER_DRAINS(9, "a drained controller or name server counts as stopped for other drains, also after a restart"),
    ADMISSIONS(9, "the hosts of replicas are recorded, and in protected mode an unknown host waits for admission");

    final int format;
    final String meaning;

    FormatUse(int format, String meaning) {
        this.format = format;
        this.meaning = meaning;
    }
}
