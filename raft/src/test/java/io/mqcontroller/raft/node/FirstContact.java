package io.mqcontroller.raft.node;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftSettings;
import io.mqcontroller.raft.core.RecoveredState;

/** Applies the rule of {@link Bootstrap} without its threads, for members in virtual time. */
public final class FirstContact {
    private final Bootstrap bootstrap;

    public FirstContact(RaftSettings settings, RecoveredState recovered) {
        this.bootstrap = Bootstrap.of(settings, recovered);
    }

    /** {@code peer} takes what this member sends. */
    public void onWelcome(NodeId peer, boolean remembers) {
        bootstrap.onWelcome(peer, remembers);
    }

    public void onRejected() {
        bootstrap.onRejected();
    }

    /** Whether the member may take part. */
    public boolean isMade() {
        return bootstrap.isDone();
    }
}
