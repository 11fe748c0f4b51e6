package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;

/** State and lag of a slave, as the leader knows them. */
public record SlaveView(GroupKey group, BrokerId id, State state, SlaveLag lag) {
    /** Whether the slave could take over. */
    public enum State {
        /** In the SyncStateSet, or a learner that copies. */
        RUNNING,
        /** Alive, and not in the SyncStateSet. */
        OUT_OF_SYNC,
        /** Outside the SyncStateSet, and catching up. */
        COPYING,
        /** The master's agent does not see the slave connected. */
        DISCONNECTED,
        /** Without a heartbeat. */
        DEAD
    }
}
