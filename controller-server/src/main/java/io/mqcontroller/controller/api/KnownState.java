package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectableOffer;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds the newest state of its group that an agent has received from any leader.
 *
 * @param writesBlocked the agent has the master's role, but its broker is fenced
 * @param electable of a master: the former members that may stay electable with its next lease
 */
public record KnownState(
        Optional<BrokerId> master,
        int masterEpoch,
        SyncStateSet syncStateSet,
        boolean writesBlocked,
        ElectableOffer electable) {
    /** Of an agent that does not report this. */
    public static final KnownState UNKNOWN = new KnownState(Optional.empty(), 0, SyncStateSet.EMPTY, false);

    public KnownState(Optional<BrokerId> master, int masterEpoch, SyncStateSet syncStateSet, boolean writesBlocked) {
        this(master, masterEpoch, syncStateSet, writesBlocked, ElectableOffer.NONE);
    }

    public KnownState {
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(syncStateSet, "syncStateSet");
    }
}
