package io.mqcontroller.controller.state;

/** Reason for which a request was refused, without any change. Each protocol has its own numbers for these. */
public enum Refusal {
    /** A field is missing or makes no sense. */
    BAD_REQUEST,
    UNKNOWN_GROUP,
    /** The name stands for groups of several clusters, and the request does not say which. */
    AMBIGUOUS_GROUP,
    UNKNOWN_REPLICA,
    /** The id belongs to another broker, or can't be assigned. */
    BROKER_ID_TAKEN,
    NOT_THE_MASTER,
    STALE_MASTER_EPOCH,
    STALE_SYNC_STATE_SET_EPOCH,
    REPLICA_NOT_ALIVE,
    /** The proposed SyncStateSet makes no sense, for instance it lacks the master. */
    BAD_SYNC_STATE_SET,
    /** An election found no eligible replica, or the designated one is not eligible. */
    NO_ELIGIBLE_REPLICA,
    CLEAN_REFUSED,
    /**
     * A planned switch-over is not possible, or was given up; the master stays. The message begins with the reason by
     * name.
     */
    SWITCH_OVER_REFUSED,
    /** An operator's request is not possible in the current state. */
    PRECONDITION_FAILED,
    /** In protected mode, the sender's host may not speak for this replica or join this group. */
    HOST_NOT_ADMITTED,
    OVERLOADED
}
