package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;

/** Names a problem of one replica. A worse problem of its group does not hide it. */
public record ReplicaProblem(GroupKey group, BrokerId id, Kind kind) {
    /** The kind of a problem. Its name is a code that users rely on. */
    public enum Kind {
        /** A second broker runs with this replica's identity, and is rejected. */
        IDENTITY_CONFLICT,
        /** It is a live slave in the SyncStateSet, but not fit to take over. */
        UNFIT
    }
}
