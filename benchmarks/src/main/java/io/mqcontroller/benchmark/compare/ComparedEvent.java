package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.recovery.Requirement;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/** Names the rows of the table. */
enum ComparedEvent {
    PRODUCER_STARTS("the producer starts at its full rate"),
    SLAVE_HANGS("a slave hangs"),
    SLAVE_PARTITIONED("a slave is partitioned"),
    SLAVE_KILLED("a slave is killed"),
    SWITCHOVER("switchover"),
    MASTER_STOPPED("the master stops gracefully"),
    MASTER_KILLED("the master is killed"),
    MASTER_HANGS("the master hangs"),
    MASTER_PARTITIONED("the master is partitioned"),
    MASTER_WITHOUT_SLAVES("the master is partitioned from its slaves"),
    MASTER_WITHOUT_CONTROLLERS("the master is partitioned from the controllers"),
    MASTER_AND_LEADER_KILLED("the master and the leader are killed"),
    MASTER_KILLED_LEADER_HANGS("the master is killed and the leader hangs"),
    MACHINE_LOST("the master's machine is lost"),
    MACHINE_LOST_WITH_LEADER("the master's machine is lost with the leader"),
    LARGE_MASTER_KILLED("a large master is killed"),
    NEW_SUCCESSOR("the master is killed, and its successor is new");

    final String title;

    ComparedEvent(String title) {
        this.title = title;
    }

    boolean isPartition() {
        return this == SLAVE_PARTITIONED
                || EnumSet.range(MASTER_PARTITIONED, MASTER_WITHOUT_CONTROLLERS).contains(this);
    }

    boolean losesMachine() {
        return this == MACHINE_LOST || this == MACHINE_LOST_WITH_LEADER;
    }

    boolean needsControllers() {
        return EnumSet.range(MASTER_WITHOUT_SLAVES, MACHINE_LOST_WITH_LEADER).contains(this);
    }

    boolean strikesMaster() {
        return switch (this) {
            case PRODUCER_STARTS, SLAVE_HANGS, SLAVE_PARTITIONED, SLAVE_KILLED -> false;
            default -> true;
        };
    }

    /** The event of which this one is a harder case. */
    Optional<ComparedEvent> baseline() {
        return this == LARGE_MASTER_KILLED || this == NEW_SUCCESSOR ? Optional.of(MASTER_KILLED) : Optional.empty();
    }

    Optional<Requirement> requirement() {
        return switch (this) {
            case SWITCHOVER -> Optional.of(Requirement.SWITCHOVER);
            case MASTER_STOPPED -> Optional.of(Requirement.GRACEFUL_STOP);
            case MASTER_KILLED, MASTER_HANGS, LARGE_MASTER_KILLED, NEW_SUCCESSOR ->
                Optional.of(Requirement.KILL_OR_HANG);
            default -> Optional.empty();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
