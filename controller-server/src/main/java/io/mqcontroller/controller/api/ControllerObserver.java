package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import java.util.Optional;

/**
 * Listener for events of the controller loop, for metrics. Called on the loop's thread unless a method says otherwise;
 * must return at once, and not throw.
 */
public interface ControllerObserver {
    /** Ignores all events. */
    ControllerObserver NONE = new ControllerObserver() {};

    /** An election that this leader decided is committed. {@code master} is empty if no replica was eligible. */
    default void onElection(GroupKey group, ElectionReason reason, Optional<BrokerId> master, boolean unclean) {}

    /** A group has no master and no eligible replica; called once for each change of the reason. */
    default void onNobodyEligible(GroupKey group, String why) {}

    /** A SyncStateSet that its master asked for is committed. */
    default void onSyncStateSetAltered(GroupKey group) {}

    /**
     * A refused expansion was answered with the old set under a higher epoch: nothing else ends the wait of an Apache
     * master.
     */
    default void onSyncStateSetSettled(GroupKey group) {}

    /** A replica that the controllers did not know was adopted. */
    default void onReplicaAdopted(GroupKey group, BrokerId id) {}

    /** A heartbeat was taken in. */
    default void onHeartbeat(boolean relayed) {}

    /** A heartbeat was refused: another broker is alive under its id, or too many replicas are remembered. */
    default void onHeartbeatRefused(String reason) {}

    /**
     * A heartbeat of an agent was taken in; {@code fencings} counts how often it fenced its broker since the heartbeat
     * before.
     */
    default void onAgentHeartbeat(long fencings) {}

    /** A master was granted a lease; it is handed out if this member proves that it leads. */
    default void onLeaseGranted(GroupKey group) {}

    /** An agent that reports itself as master was granted no lease. */
    default void onLeaseRefused(GroupKey group, LeaseRefusal reason) {}

    /** A master gave its lease back. */
    default void onLeaseGivenBack(GroupKey group) {}

    /** An election waits this long for the old master's lease to run out. */
    default void onElectionHeldUp(GroupKey group, long ms) {}

    /** A request for {@code useCase} was refused. */
    default void onRefused(String useCase, Refusal refusal) {}

    /** Something was dropped or refused because the mailbox was full. Called on the thread that offered it. */
    default void onMailboxFull(String what) {}

    /** A task of the loop failed and was skipped; the loop goes on. */
    default void onTaskFailed(String task, Throwable error) {}
}
