package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.recovery.Requirement;
import java.util.Locale;
import java.util.Optional;

/** Names the rows of the table, in the order of a round. */
enum ComparedEvent {
    SLAVE_HANGS("a slave hangs"),
    SLAVE_PARTITIONED("a slave is partitioned"),
    SLAVE_KILLED("a slave is killed"),
    SWITCHOVER("switchover"),
    MASTER_STOPPED("the master stops gracefully"),
    MASTER_KILLED("the master is killed"),
    MASTER_HANGS("the master hangs");

    final String title;

    ComparedEvent(String title) {
        this.title = title;
    }

    boolean changesMaster() {
        return switch (this) {
            case SLAVE_HANGS, SLAVE_PARTITIONED, SLAVE_KILLED -> false;
            default -> true;
        };
    }

    Optional<Requirement> requirement() {
        return switch (this) {
            case SWITCHOVER -> Optional.of(Requirement.SWITCHOVER);
            case MASTER_STOPPED -> Optional.of(Requirement.GRACEFUL_STOP);
            case MASTER_KILLED, MASTER_HANGS -> Optional.of(Requirement.KILL_OR_HANG);
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
