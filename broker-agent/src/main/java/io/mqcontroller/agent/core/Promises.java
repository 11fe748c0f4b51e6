package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps this agent's promises to masters that asked for its confirmation: to take no writes as master for a while.
 *
 * <p>A promise ends by time, or when the master to whom it was given confirms a newer epoch: it has stopped
 * relying on the promise before it does. So an agent that is elected after it has promised tells that master at once.
 *
 * <p>A promise does not bind if the master acknowledges only what all of its set has: it can't acknowledge anything
 * without its successor, which is a member of the set and stops copying before it takes writes.
 */
final class Promises implements AgentTask {
    /** As long as a former master holds sends. The promise of a default lease is shorter. */
    private static final long TOLERABLE_WAIT_MS = 2_500;

    private final SharedState shared;
    private final List<Promise> given = new ArrayList<>();
    private final SortedMap<Long, Long> asked = new TreeMap<>();
    private long askDueMs = SharedState.NEVER;
    private int askedUnder = SharedState.NO_EPOCH;

    /** @param address where that master's agent answers; empty: not known for sure, so only time ends the promise */
    private record Promise(long master, int masterEpoch, String address, boolean binds, long untilMs) {}

    Promises(SharedState shared) {
        this.shared = shared;
    }

    /** Assumes a promise at start, for what this process promised in its last life is not known. */
    void start() {
        long spanMs = shared.settings.leaseMs();
        long untilMs = SafetyRules.promisedUntilMs(shared.nowMs, spanMs, shared.settings.driftMs(spanMs));
        given.add(new Promise(0, SharedState.NO_EPOCH, "", true, untilMs));
    }

    /** Takes no writes as master for so long from now on. */
    void give(AgentEvent.PeerAsked to) {
        long spanMs = to.leaseMs();
        long untilMs = SafetyRules.promisedUntilMs(shared.nowMs, spanMs, shared.settings.driftMs(spanMs));
        boolean binds = SafetyRules.binds(to.ackRule());
        given.removeIf(old -> old.untilMs <= shared.nowMs
                || old.master == to.master() && old.binds == binds && old.untilMs <= untilMs);
        given.add(new Promise(to.master(), to.masterEpoch(), addressOf(to), binds, untilMs));
    }

    private String addressOf(AgentEvent.PeerAsked asking) {
        boolean recorded = shared.view.master() == asking.master() && shared.view.masterEpoch() == asking.masterEpoch();
        return recorded
                ? shared.replica(asking.master()).map(ReplicaView::address).orElse("")
                : "";
    }

    /** Until when this agent is bound; in the past when it is not. */
    long untilMs() {
        return given.stream()
                .filter(Promise::binds)
                .mapToLong(Promise::untilMs)
                .max()
                .orElse(WriteFencing.FENCED);
    }

    /** Why a switchover to this replica would fail sends; empty if it would not. No master can release the promise of the start. */
    Optional<Unfitness> unfit() {
        boolean bound = given.stream()
                .anyMatch(promise -> promise.masterEpoch == SharedState.NO_EPOCH
                        && promise.untilMs - shared.nowMs > TOLERABLE_WAIT_MS);
        return bound && shared.state == AgentState.SLAVE
                ? Unfitness.Code.JUST_STARTED.because(
                        "it has just started, and must wait for masterLeaseMillis before it accepts writes")
                : Optional.empty();
    }

    private boolean mayTell() {
        return shared.isRegistered()
                && !shared.stopping
                && shared.view.master() == shared.brokerId
                && shared.view.masterEpoch() == shared.knownMasterEpoch
                && given.stream().anyMatch(this::canBeEnded);
    }

    private boolean canBeEnded(Promise promise) {
        return !promise.address.isEmpty()
                && promise.masterEpoch < shared.knownMasterEpoch
                && shared.nowMs < promise.untilMs;
    }

    @Override
    public long dueMs() {
        if (!mayTell()) {
            return Long.MAX_VALUE;
        }
        return askedUnder == shared.knownMasterEpoch ? askDueMs : shared.nowMs;
    }

    /** Tells the masters to whom it has promised that another one was elected: this one. */
    @Override
    public void advance() {
        if (shared.nowMs < dueMs()) {
            return;
        }
        askedUnder = shared.knownMasterEpoch;
        askDueMs = shared.nowMs + shared.settings.leaseMs() / 10;
        for (Promise promise : given) {
            if (canBeEnded(promise)) {
                long question = shared.nextQuestion();
                asked.put(question, promise.master);
                shared.actions.add(new AgentAction.AskPeer(
                        question, promise.master, promise.address, askedUnder, 0, AckRule.ALL_IN_SYNC));
            }
        }
    }

    void onAnswer(AgentEvent.PeerAnswered answer) {
        onOutcome(answer.question(), answer.confirmed(), answer.knownMasterEpoch());
    }

    void onSilent(long question) {
        onOutcome(question, false, SharedState.NO_EPOCH);
    }

    private void onOutcome(long question, boolean confirmed, int knownEpoch) {
        Long master = asked.remove(question);
        if (master != null
                && given.removeIf(promise ->
                        promise.master == master && SafetyRules.ends(promise.masterEpoch, confirmed, knownEpoch))) {
            shared.actions.note(
                    Kind.STATE,
                    "the former master, replica " + master
                            + ", has confirmed a newer epoch, so this broker need not wait for its lease to end");
        }
    }
}
