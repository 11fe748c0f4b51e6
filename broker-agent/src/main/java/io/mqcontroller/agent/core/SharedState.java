package io.mqcontroller.agent.core;

import java.util.Optional;

/** The state that the parts of the agent's core share. */
final class SharedState {
    /** A time before all others. */
    static final long NEVER = Long.MIN_VALUE;

    static final String ISOLATED =
            "its slaves are running, but do not replicate from it; check its replication port (haListenPort)";

    static final int NO_EPOCH = 0;
    static final GroupView NOTHING_KNOWN =
            new GroupView(0, NO_EPOCH, SyncStateSet.of(-1, java.util.List.of()), java.util.List.of());

    final AgentSettings settings;
    final Actions actions = new Actions();
    long nowMs;
    BrokerReport report;
    AgentState state = AgentState.DISCOVERING;
    String problem = "";

    /** 0: none yet. */
    long brokerId;

    /** The newest view that a leader has told in this life of the process. */
    GroupView view = NOTHING_KNOWN;

    /** At least {@code view.masterEpoch}: peers tell of epochs, too. */
    int knownMasterEpoch;

    /** Under which masterEpoch the broker is MASTER or SLAVE; 0: neither. */
    int roleEpoch;

    /**
     * The masterEpoch whose role this replica has given back, or {@link #NO_EPOCH}: it takes no writes under it any
     * more.
     */
    int resignedEpoch;

    /** The outcome of the newest order to hand over. */
    HandOverReport handOver = HandOverReport.NONE;

    /** The masterEpoch whose role this replica has given back in favour of a certain successor. */
    int heirEpoch;

    /** The masterEpoch of the followed master if its port was found closed, or {@link #NO_EPOCH}. */
    int masterGoneEpoch;

    /** How many probes in a row the followed master has left unanswered, up to two. Only a slave that it needs counts them. */
    int unansweredProbes;

    /**
     * When the first registration of this process was answered: the broker may have lost the end of its log before
     * that, not since.
     */
    long registeredAtMs;

    /** The rule by which the broker acknowledges writes as master. */
    AckRule ruleInForce = AckRule.ALL_IN_SYNC;

    /** As master: see {@link Evictions#isIsolated}. */
    boolean isolated;

    /** The process is to end. A master keeps its role until it has handed over. */
    boolean stopRequested;

    /** The process is to end, and has no permit any more. */
    boolean stopping;

    private long lastQuestion;

    SharedState(AgentSettings settings) {
        this.settings = settings;
    }

    /** The number of a question to a peer. */
    long nextQuestion() {
        return ++lastQuestion;
    }

    boolean isMaster() {
        return state == AgentState.MASTER;
    }

    /** Whether the controllers have taken its registration in this life of the process. */
    boolean isRegistered() {
        return switch (state) {
            case REGISTERED, MASTER, SLAVE, FENCED -> true;
            case DISCOVERING, IDENTIFIED, REFUSED, REJECTED, STOPPED -> false;
        };
    }

    /** Whether this replica gives back the role that is recorded for it. */
    boolean resigns() {
        return resignedEpoch != NO_EPOCH && resignedEpoch == view.masterEpoch() && view.master() == brokerId;
    }

    /** Whether the port of the master that this slave follows was found closed. */
    boolean isMasterGone() {
        return state == AgentState.SLAVE && masterGoneEpoch != NO_EPOCH && masterGoneEpoch == roleEpoch;
    }

    /** One failed probe may be one lost packet. */
    boolean isMasterUnreachable() {
        return unansweredProbes >= 2;
    }

    void become(AgentState next, String cause) {
        if (state != next) {
            actions.note(AgentAction.Note.Kind.STATE, state + " -> " + next + ": " + cause);
            state = next;
        }
    }

    /** Notes a problem for an operator, once. */
    void complain(String text) {
        if (!problem.equals(text)) {
            problem = text;
            if (!text.isEmpty()) {
                actions.note(AgentAction.Note.Kind.PROBLEM, text);
            }
        }
    }

    Optional<ReplicaView> replica(long id) {
        return view.replica(id);
    }

    /** Whether the leader considers the replica alive. */
    boolean isAlive(long id) {
        return replica(id).filter(ReplicaView::alive).isPresent();
    }
}
