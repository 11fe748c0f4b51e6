package io.mqcontroller.agent.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the peers of a master for confirmation, which keeps it going when the controllers are gone: every other member
 * of its SyncStateSet answers that it knows no newer epoch, and promises to take no writes as master for a while. Peers
 * are asked only when the lease is getting old, so that normally no promise is outstanding and a new master may begin
 * at once.
 */
final class PeerConfirmation implements AgentTask {
    private final SharedState shared;
    private final ControllerLease lease;
    private final SyncStateSetKeeper keeper;
    private final SortedMap<Long, Question> asked = new TreeMap<>();
    private final SortedMap<Long, Long> confirmedUntilMs = new TreeMap<>();
    private final SortedMap<Long, Long> askedMs = new TreeMap<>();
    private int epoch = SharedState.NO_EPOCH;

    private record Question(long brokerId, int masterEpoch, long askedMs) {}

    PeerConfirmation(SharedState shared, ControllerLease lease, SyncStateSetKeeper keeper) {
        this.shared = shared;
        this.lease = lease;
        this.keeper = keeper;
    }

    /** Until when all peers have confirmed; {@link WriteFencing#FENCED} if a peer has not. */
    long confirmedUntilMs() {
        if (epoch != shared.roleEpoch) {
            return WriteFencing.FENCED;
        }
        List<Long> untilMs = new ArrayList<>();
        for (long peer : needed()) {
            untilMs.add(confirmedUntilMs.getOrDefault(peer, WriteFencing.FENCED));
        }
        return untilMs.isEmpty() ? WriteFencing.FENCED : Collections.min(untilMs);
    }

    private boolean mayAsk() {
        return shared.isMaster()
                && lease.wasGranted()
                && !shared.stopping
                && shared.settings.leaseMode() == LeaseMode.SAFE
                && keeper.acking().size() > 1
                && peersThatCanAnswer();
    }

    /** Whether all peers can answer. A member without an agent never does: then asking the others is of no use. */
    private boolean peersThatCanAnswer() {
        return needed().stream().allMatch(this::hasAgent);
    }

    private List<Long> needed() {
        return keeper.acking().stream().filter(peer -> peer != shared.brokerId).toList();
    }

    private boolean hasAgent(long peer) {
        return shared.replica(peer).map(ReplicaView::agent).orElse(false);
    }

    /** Not before the lease of the controllers is getting old. */
    @Override
    public long dueMs() {
        if (!mayAsk()) {
            return Long.MAX_VALUE;
        }
        if (epoch != shared.roleEpoch) {
            return lease.staleMs();
        }
        long dueMs = Long.MAX_VALUE;
        for (long peer : needed()) {
            dueMs = Math.min(dueMs, askDueMs(peer));
        }
        return Math.max(lease.staleMs(), dueMs);
    }

    private long askDueMs(long peer) {
        Long lastMs = askedMs.get(peer);
        return lastMs == null ? WriteFencing.FENCED : lastMs + shared.settings.leaseMs() / 4;
    }

    @Override
    public void advance() {
        if (shared.nowMs < dueMs()) {
            return;
        }
        if (epoch != shared.roleEpoch) {
            forget();
            epoch = shared.roleEpoch;
        }
        asked.values().removeIf(question -> shared.nowMs - question.askedMs > shared.settings.leaseMs());
        for (long peer : needed()) {
            if (shared.nowMs >= askDueMs(peer)) {
                ask(shared.replica(peer).orElseThrow());
            }
        }
    }

    /** Drops all confirmations, also those that are on their way; the peers are asked again. */
    void forget() {
        confirmedUntilMs.clear();
        askedMs.clear();
        asked.clear();
    }

    /** Peers that were told of the stronger rule have not bound themselves: they have to be asked anew. */
    void onWeakerRule() {
        forget();
    }

    private void ask(ReplicaView peer) {
        askedMs.put(peer.brokerId(), shared.nowMs);
        long question = shared.nextQuestion();
        asked.put(question, new Question(peer.brokerId(), epoch, shared.nowMs));
        shared.actions.add(new AgentAction.AskPeer(
                question, peer.brokerId(), peer.address(), epoch, shared.settings.leaseMs(), shared.ruleInForce));
    }

    void onAnswer(AgentEvent.PeerAnswered answer) {
        Question question = asked.remove(answer.question());
        if (question == null || question.masterEpoch != shared.roleEpoch || !answer.confirmed()) {
            return;
        }
        long spanMs = shared.settings.leaseMs();
        long untilMs = SafetyRules.grantedUntilMs(question.askedMs, spanMs, shared.settings.driftMs(spanMs));
        confirmedUntilMs.merge(question.brokerId, untilMs, Math::max);
    }

    void onSilent(long question) {
        asked.remove(question);
    }
}
