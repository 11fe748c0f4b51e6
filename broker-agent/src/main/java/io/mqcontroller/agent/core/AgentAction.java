package io.mqcontroller.agent.core;

import java.util.Collections;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An action that the core asks of its driver; the actions of a step must happen in list order. Actions that end or
 * shorten the write permit come before everything that could make another replica master. No action may block its driver: slow work
 * answers by an event.
 */
public sealed interface AgentAction {
    /**
     * Connect to this controller and say hello. Answered by {@link AgentEvent.Greeted} or
     * {@link AgentEvent.ConnectionLost} with the same number, within a time of the driver's. The core hangs up the one
     * before.
     */
    record Dial(long connection, String address) implements AgentAction {}

    /** Close the connection. Nothing that it still says counts; no {@link AgentEvent.ConnectionLost} is needed. */
    record HangUp(long connection) implements AgentAction {}

    /**
     * Send a request. Answered by {@link AgentEvent.Answered}, or never: the core has its own timeout.
     *
     * @param request unique per connection, never 0
     */
    record Ask(long connection, long request, ControllerRequest content) implements AgentAction {}

    /**
     * Write the identity file, synced: with a check code the temporary one, without the final one (and then the
     * temporary one goes), and with it whether it is rejected. Answered by {@link AgentEvent.IdentityStored} or {@link AgentEvent.IdentityNotStored}.
     */
    record StoreIdentity(Identity identity) implements AgentAction {}

    /**
     * The broker, master under this epoch, may take writes and acknowledge them until then, on the clock of
     * {@link AgentCore#step}. Replaces what was allowed before, also by an earlier time. The broker looks at the time
     * before it takes a write and again before it acknowledges it: it is not told when the time is over.
     *
     * @param untilMs {@link Long#MAX_VALUE}: no end
     */
    record AllowWrites(int masterEpoch, long untilMs) implements AgentAction {}

    /**
     * Take and acknowledge no write from now on, until the next {@link AllowWrites}. In force when the call returns.
     */
    record Fence(String reason) implements AgentAction {}

    /**
     * Take no write from now on, until {@link ResumeWrites}; writes that were taken before may be acknowledged as long
     * as {@link AllowWrites} lasts. Sends of clients are better kept meanwhile than refused. In force when the call
     * returns; answered by {@link AgentEvent.WritesPaused} as soon as nothing is being appended, or never.
     */
    record PauseWrites(long number) implements AgentAction {}

    /** Prepare a hand-over while writes continue. Answered by {@link AgentEvent.Prepared}, or never. */
    record Prepare(long number, String successorAddress) implements AgentAction {}

    /** Abandon the last {@link Prepare}, if it is still running. */
    record CancelPreparation() implements AgentAction {}

    /** Tell the broker who was elected, be it itself. Precedes the role switch, and also comes while the agent stops. */
    record AnnounceMaster(String address) implements AgentAction {}

    /** Keep this broker from registering as master with the name servers for so long. Precedes the role switch. */
    record DelayRoute(long ms) implements AgentAction {}

    /** End {@link PauseWrites}: from now on {@link AllowWrites} and {@link Fence} alone decide. */
    record ResumeWrites() implements AgentAction {}

    /**
     * Make the broker master under this epoch, with this set to count acknowledgements against and
     * {@link AckRule#ALL_IN_SYNC} in force; it takes no writes until {@link AllowWrites}. Runs beside the agent, one
     * switch at a time; answered by {@link AgentEvent.SwitchDone} or {@link AgentEvent.SwitchFailed}. May find the
     * broker master already, under a lower epoch, or half-way from a failed attempt.
     */
    record BecomeMaster(long attempt, int masterEpoch, SyncStateSet syncStateSet) implements AgentAction {}

    /**
     * Make the broker slave of this master. As {@link BecomeMaster}.
     *
     * @param haAddress address from which to copy the log; empty: to be found out in another way, or
     *     {@link FollowHaAddress} tells
     * @param compareAfterMs how long the comparison of tables and queues may wait
     */
    record BecomeSlave(
            long attempt, int masterEpoch, long master, String address, String haAddress, long compareAfterMs)
            implements AgentAction {}

    /** Copy the master's log from this address, as a slave. */
    record FollowHaAddress(String haAddress) implements AgentAction {}

    /**
     * Use this SyncStateSet, as a master.
     *
     * @param acking the replicas whose confirmation a write needs under {@link AckRule#ALL_IN_SYNC}: while a change of
     *     the set is under way, the members of all sets that may be in force
     * @param counted how many members count towards the minimum
     */
    record UseSyncStateSet(
            int masterEpoch, SyncStateSet confirmed, SortedSet<Long> acking, int counted, boolean withholds)
            implements AgentAction {
        public UseSyncStateSet {
            acking = Collections.unmodifiableSortedSet(new TreeSet<>(acking));
        }
    }

    /** Acknowledge by this rule from now on. In force when the call returns. */
    record UseAckRule(AckRule rule) implements AgentAction {}

    /**
     * Use this {@code minInSyncReplicas} in every role, unless the broker has a value of its own. It is enforced when the call returns.
     * The driver then sends a report.
     */
    record UseGroupMinimum(int minimum) implements AgentAction {}

    /**
     * Ask a peer ({@code PeerConfirmRequest}). Answered by {@link AgentEvent.PeerAnswered} or
     * {@link AgentEvent.PeerSilent}.
     *
     * @param leaseMs how long the peer is to take no writes as master; 0: it is only told of the epoch
     * @param ackRule by which the asking master acknowledges
     */
    record AskPeer(long question, long brokerId, String address, int masterEpoch, long leaseMs, AckRule ackRule)
            implements AgentAction {}

    /** Answers {@link AgentEvent.PeerAsked}. */
    record AnswerPeer(long question, boolean confirmed, int knownMasterEpoch) implements AgentAction {}

    /** Note an event for the log and the metrics. */
    record Note(Kind kind, String text) implements AgentAction {
        public Note {
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(text, "text");
        }

        /** The subject of a {@link Note}. */
        public enum Kind {
            /** {@link AgentStatus#state} is another one. */
            STATE,
            /** The broker takes writes again. */
            WRITABLE,
            /** The broker takes no writes any more. */
            FENCED,
            /** The agent is connected to another controller, or to none. */
            CONTROLLER,
            SYNC_STATE_SET,
            SWITCH_FAILED,
            /** A problem that an operator should look at. */
            PROBLEM
        }
    }

    /** End the agent: it holds neither role nor lease any more, and the process may end. */
    record Stopped() implements AgentAction {}

    /** End the broker's role, after any switch that is under way. It gets no other role in this process. Not answered. */
    record LeaveGroup() implements AgentAction {}

    /**
     * Probe whether this port is open, by connecting and closing at once. Answered by {@link AgentEvent.PortProbed}, or
     * never.
     */
    record ProbePort(long number, String address, long timeoutMs) implements AgentAction {}
}
