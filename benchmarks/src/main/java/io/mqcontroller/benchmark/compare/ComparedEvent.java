package io.mqcontroller.benchmark.compare;

import java.util.Locale;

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

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
