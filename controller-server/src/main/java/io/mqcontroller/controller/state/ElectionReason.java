package io.mqcontroller.controller.state;

/** Reason for an election. */
public enum ElectionReason {
    /** The group has never had a master. */
    FIRST,
    /** The recorded master is dead. */
    MASTER_DEAD,
    /** No master was recorded, and a replica is eligible again. */
    MASTER_MISSING,
    /** The master came back from a restart: its log may be shorter than it was. */
    MASTER_RESTARTED,
    /** An operator designated the master. */
    OPERATOR,
    /** An operator removed the replica that was master. */
    MASTER_REMOVED,
    /** The live master has stopped taking writes and gave its lease back. */
    MASTER_RESIGNED,
    /** The live master reports that it is unfit. */
    MASTER_UNFIT;

    /** Whether the master has just failed, as opposed to a planned change or the end of an outage. */
    public boolean isFailure() {
        return this == MASTER_DEAD || this == MASTER_RESTARTED || this == MASTER_UNFIT;
    }
}
