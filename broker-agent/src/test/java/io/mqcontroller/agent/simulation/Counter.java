package io.mqcontroller.agent.simulation;

/** The kinds of occurrences that runs count, so that a test can see that each happens at all. */
enum Counter {
    LEADERS,
    ELECTIONS,
    ELECTIONS_HELD_UP,
    ELECTIONS_UNCLEAN,
    UNFIT_REPLACED,
    SNAPSHOTS_TAKEN,
    SNAPSHOTS_RESTORED,
    ENTRIES_OF_NOTES,
    MASTERS,
    SWITCHES_FAILED,
    WRITES_TAKEN,
    WRITES_REFUSED,
    WRITES_HELD,
    ACKNOWLEDGED_WITH_A_MINIMUM,
    ACKNOWLEDGED_BY_ALL,
    ACKNOWLEDGED_BY_LESS,
    ACKNOWLEDGEMENTS_WITHHELD,
    CHANGES_CONFIRMED,
    CHANGES_UNCONFIRMED,
    PROGRESS_TAKEN,
    SETS_ASKED_FOR,
    PEERS_CONFIRMED,
    FENCED,
    TRUNCATED,
    RESIGNED,
    PERMITS_REVOKED,
    ADDRESSES_TAKEN,
    ADDRESSES_LET_GO,
    PREPARED,
    PREPARATIONS_CANCELLED,
    SUCCESSORS_NAMED,
    WRITES_PAUSED,
    SWITCHED_OVER,
    SWITCH_OVERS_GIVEN_UP,
    CRASHES,
    LOSSY_CRASHES,
    PAUSES,
    CUTS,
    REPLICATION_PORTS_BLOCKED,
    /** Of brokers without an agent. */
    MASTERS_WITHOUT_AGENT,
    ACKNOWLEDGED_WITHOUT_AGENT,
    /** Of brokers without an agent: from then on their logs may differ from their group's. */
    EPOCHS_MISTAKEN,
    /** A log that has no epoch in common with its master's, which takes an operator; see docs/design/rocketmq-behaviour.md. */
    WIPED;

    /** Whether a hundred runs may pass without it. */
    boolean isRare() {
        return this == WIPED || this == ELECTIONS_UNCLEAN || this == EPOCHS_MISTAKEN || this == SUCCESSORS_NAMED;
    }
}
