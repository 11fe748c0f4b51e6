package io.mqcontroller.it.scenario.lifecycles;

import java.util.List;

/**
 * One step of a {@link LifecyclePlan}.
 *
 * @param topics those that the step works on
 * @param choice picks among the slaves or the offsets that exist when the step runs
 */
record Step(Kind kind, List<Topic> topics, int choice) {
    /** "The victim" is the broker that the last kill picked. */
    enum Kind {
        CREATE_TOPIC,
        DELETE_TOPIC,
        SEND,
        /** A consumer starts at its committed offset, reads to the end, and commits. */
        CONSUME,
        RESET_OFFSET,
        /** All files of the commit log that hold messages of topics expire. */
        EXPIRE,
        /** The group must become ok, and each replica must satisfy the oracle. */
        CHECK,
        /** To the slave that has not been master for the longest time; a new one comes first. */
        SWITCH_OVER,
        RESTART_CONTROLLER,
        KILL_MASTER,
        KILL_SLAVE,
        /** The slaves stall while the master acknowledges messages of the topics. The master is killed, and is the victim. */
        LOSE_TAIL,
        /** Kills the controller and all brokers, and restarts the controller. Any of the brokers is the victim. */
        KILL_ALL,
        /** Takes a snapshot of a slave's store. */
        BACK_UP,
        /** The victim keeps only its identity. */
        EMPTY_STORE,
        /** The victim loses the disk of its commit log. */
        LOSE_COMMIT_LOG,
        /** The victim's store is replaced by the snapshot, and keeps its identity. */
        RESTORE,
        /** The victim starts before the other brokers. */
        START_FIRST,
        /** All stopped brokers start. */
        START,
        /** The victim is removed from the group. */
        REMOVE,
        /** An empty broker joins. */
        ADD,
        /** A mistake: the victim starts with another {@code mappedFileSizeCommitLog}. */
        START_RESIZED,
        /** A mistake: the victim starts with {@code syncFromLastFile} although consumers have a backlog. */
        START_AT_LAST_FILE,
        /** A mistake: the master of another group joins with its old log. */
        RENAME,
        /** A mistake: a broker starts on a copy of a slave's store, identity included. */
        CLONE
    }

    @Override
    public String toString() {
        return kind + (topics.isEmpty() ? "" : " " + topics);
    }
}
