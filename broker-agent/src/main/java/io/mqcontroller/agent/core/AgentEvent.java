package io.mqcontroller.agent.core;

import io.mqcontroller.shared.net.PortState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** An input of the core: anything that can happen to an agent. The first event is {@link Started}. */
public sealed interface AgentEvent {
    /**
     * The process has begun, with its broker fenced.
     *
     * @param identity what the identity file says; the one with a check code if only that one is there
     * @param newCheckCode {@code <address>;<epoch millis>}, for an id that has yet to be applied for
     * @param controllers addresses of {@code controllerAddr}, resolved; may be empty until {@link ControllersResolved}
     * @param remembered the controllers that an earlier process has stored
     */
    record Started(
            Optional<Identity> identity,
            String newCheckCode,
            List<String> controllers,
            ControllerList remembered,
            BrokerReport broker)
            implements AgentEvent {
        public Started {
            Objects.requireNonNull(identity, "identity");
            Objects.requireNonNull(newCheckCode, "newCheckCode");
            Objects.requireNonNull(broker, "broker");
            controllers = List.copyOf(controllers);
        }
    }

    /**
     * Time has gone on, or the broker has news. Comes when {@link AgentCore#nextDueMs} is reached, and should come when
     * a slave's connection opens, closes or has caught up.
     */
    record Tick(BrokerReport broker) implements AgentEvent {
        public Tick {
            Objects.requireNonNull(broker, "broker");
        }
    }

    /**
     * The broker has news, and the agent's thread is to look at it. The driver puts a {@link Tick} in its place, whose
     * report is made when its turn comes; for the core itself only time has gone on.
     */
    record Woken() implements AgentEvent {}

    /** {@code controllerAddr} was resolved again. An empty list changes nothing: the last good one is kept. */
    record ControllersResolved(List<String> addresses) implements AgentEvent {
        public ControllersResolved {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * A controller took the hello. Answers {@link AgentAction.Dial}. Comes again when that controller announces another
     * leader.
     *
     * @param leads whether that controller itself leads
     * @param leaderAddress address of the leader, as far as the controller knows; empty: it knows none
     */
    record Greeted(long connection, boolean leads, String leaderAddress) implements AgentEvent {
        public Greeted {
            Objects.requireNonNull(leaderAddress, "leaderAddress");
        }
    }

    /** The connection could not be made, was refused, or is gone, and whatever was asked on it stays unanswered. */
    record ConnectionLost(long connection, String reason) implements AgentEvent {
        public ConnectionLost {
            Objects.requireNonNull(reason, "reason");
        }
    }

    /** Answers {@link AgentAction.Ask}. */
    record Answered(long connection, long request, ControllerAnswer answer) implements AgentEvent {
        public Answered {
            Objects.requireNonNull(answer, "answer");
        }
    }

    /** The controller announces the present state of the group, unasked. */
    record Pushed(long connection, GroupView group) implements AgentEvent {
        public Pushed {
            Objects.requireNonNull(group, "group");
        }
    }

    /** The last {@link AgentAction.StoreIdentity} is on disk, synced. */
    record IdentityStored() implements AgentEvent {}

    /** The identity could not be stored; the core asks again later. */
    record IdentityNotStored(String reason) implements AgentEvent {
        public IdentityNotStored {
            Objects.requireNonNull(reason, "reason");
        }
    }

    /** The broker has this role now. Answers {@link AgentAction.BecomeMaster} and {@link AgentAction.BecomeSlave}. */
    record SwitchDone(long attempt) implements AgentEvent {}

    /** The switch failed; whichever role the broker is in now, it takes no writes. */
    record SwitchFailed(long attempt, String reason) implements AgentEvent {
        public SwitchFailed {
            Objects.requireNonNull(reason, "reason");
        }
    }

    /**
     * Answers {@link AgentAction.Prepare}.
     *
     * @param failure empty: the broker is prepared
     */
    record Prepared(long number, String failure) implements AgentEvent {}

    /** No write that was begun before can be appended any more. Answers {@link AgentAction.PauseWrites}. */
    record WritesPaused(long number) implements AgentEvent {}

    /**
     * A master asks this replica whether it may go on without controllers ({@code PeerConfirmRequest} of this group).
     * Answered by {@link AgentAction.AnswerPeer}.
     *
     * @param leaseMs 0: the master only tells its epoch
     * @param ackRule by which the master acknowledges; the weaker rule if it does not say
     */
    record PeerAsked(long question, long master, int masterEpoch, long brokerId, long leaseMs, AckRule ackRule)
            implements AgentEvent {}

    /** A peer's answer to {@link AgentAction.AskPeer}. */
    record PeerAnswered(long question, boolean confirmed, int knownMasterEpoch) implements AgentEvent {}

    /** A peer could not be asked, or did not answer. */
    record PeerSilent(long question) implements AgentEvent {}

    /** Answers {@link AgentAction.ProbePort}. */
    record PortProbed(long number, PortState state) implements AgentEvent {}

    /**
     * The broker's permit to write under this masterEpoch was ended from outside while the process stood still. The controllers know, or
     * are being told.
     */
    record PermitRevoked(int masterEpoch) implements AgentEvent {}

    /** The process is to end: give back what is held. Answered by {@link AgentAction.Stopped}. */
    record StopRequested() implements AgentEvent {}
}
