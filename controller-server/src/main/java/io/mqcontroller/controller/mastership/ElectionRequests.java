package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.decide.ElectMaster.Election;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Replica;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Answers requests for an election, from brokers and operators. A request waits in the group's {@link GroupSoftState} for the
 * first heartbeat of the replica that asks, or for the lease of the old master; {@link Elections} then has it attempted again.
 */
public final class ElectionRequests {

    /** A requested election waits this long for the first heartbeat of the replica that asks. */
    private static final long HEARTBEAT_WAIT_MS = 500;
    /** A new master may ask for an election before it has heard that it was elected. */
    private static final long CROSSING_MS = 1_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final ControllerObserver observer;

    public ElectionRequests(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            Elections elections,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
        this.observer = observer;
    }

    /** A request that may wait for a heartbeat until {@code untilMs}. */
    private record Request(
            GroupKey group, ControllerService.ElectMaster asked, Consumer<Reply<Elected>> answer, long untilMs) {}

    /** Elects a master for this group, the one that {@code request} names, and answers when the election is committed. */
    public void elect(BrokerGroup group, ControllerService.ElectMaster request, Consumer<Reply<Elected>> answer) {
        attempt(group, new Request(group.key(), request, answer, clock.nowMs() + HEARTBEAT_WAIT_MS));
    }

    private void attemptAgain(Request request) {
        log.speculative()
                .group(request.group)
                .ifPresentOrElse(
                        group -> attempt(group, request),
                        () -> refuse(
                                request,
                                Refusal.UNKNOWN_GROUP,
                                "group " + request.group + " is not known; brokers must register first"));
    }

    private void attempt(BrokerGroup group, Request request) {
        Optional<BrokerId> requester = request.asked.requester();
        if (requester.isEmpty() || request.asked.designate()) {
            carryOut(group, elections.requested(group, requester, request.asked.mayLose()), request);
        } else if (!group.has(requester.get())) {
            refuse(
                    request,
                    Refusal.UNKNOWN_REPLICA,
                    "replica " + requester.get() + " of " + group.key() + " is not registered");
        } else {
            electForReplica(group, group.replicas().get(requester.get()), request);
        }
    }

    /** A replica that asks for itself has no role, and counts as alive. */
    private void electForReplica(BrokerGroup group, Replica replica, Request request) {
        ReplicaKey key = new ReplicaKey(group.key(), replica.id());
        ConnectionId connection = request.asked.group().connection();
        GroupSoftState state = elections.softState(group.key());
        if (group.isMaster(replica.id()) && !state.awaitsRanking(group)) {
            if (clock.nowMs() - state.electedAtMs <= CROSSING_MS && liveness.isAlive(group.key(), replica.id())) {
                carryOut(group, Decision.noChange(new Election(group, false)), request);
                return;
            }
            elections.onMasterRestarted(group, replica.id(), replica.address(), connection);
        }
        boolean mayWait = clock.nowMs() < request.untilMs;
        if (!liveness.isAlive(key.group(), key.id()) && !(liveness.isRestarting(key) && mayWait)) {
            liveness.introduce(key, replica.address(), connection.value(), false, clock.nowMs());
        }
        if (mayWait && !liveness.hasReported(key)) {
            waitForHeartbeat(group, request);
        } else if (group.everElected()) {
            electInElected(group, request);
        } else {
            electFirst(group, request);
        }
    }

    private void electInElected(BrokerGroup group, Request request) {
        Optional<Decision<Election>> decision = elections.decide(group);
        if (decision.isPresent()) {
            carryOut(group, decision.get(), request);
        } else if (clock.nowMs() < request.untilMs) {
            waitForHeartbeat(group, request);
        } else {
            refuseForNow(group, request);
        }
    }

    private void electFirst(BrokerGroup group, Request request) {
        GroupSoftState state = elections.softState(group.key());
        String why = firstElections().whyItWaits(group, state);
        if (why.isEmpty()) {
            carryOut(group, ElectMaster.first(group, viewOf(group), elections.policy()), request);
        } else {
            firstElections().lookAgainWhenDue(group, state);
            refuse(request, Refusal.NO_ELIGIBLE_REPLICA, why);
        }
    }

    private void waitForHeartbeat(BrokerGroup group, Request request) {
        keep(group, request);
        elections.lookAgainAt(request.untilMs, group);
    }

    private void keep(BrokerGroup group, Request request) {
        elections
                .softState(group.key())
                .waiting
                .add(new GroupSoftState.WaitingRequest(
                        () -> attemptAgain(request), () -> request.answer.accept(new Reply.NotLeader<>(log.leader()))));
    }

    private void carryOut(BrokerGroup group, Decision<Election> decision, Request request) {
        if (decision instanceof Decision.Refused<Election> refused) {
            refuse(request, refused.refusal(), refused.message());
            return;
        }
        Decision.Accepted<Election> accepted = (Decision.Accepted<Election>) decision;
        elections.noteCause(group, accepted);
        if (accepted.records().isEmpty()) {
            log.confirm(request.answer, replyOf(accepted.result()));
        } else if (elections.waitsForLease(group, accepted)) {
            keep(group, request);
        } else {
            elections.noteResult(accepted.result().group());
            elections.record(
                    group, accepted, records -> log.append(records, request.answer, replyTo(group, accepted.result())));
        }
    }

    /** An election may also record that the group has no master now. */
    private Reply<Elected> replyTo(BrokerGroup group, Election election) {
        if (election.group().master().isPresent()) {
            return replyOf(election);
        }
        observer.onRefused("electMaster", Refusal.NO_ELIGIBLE_REPLICA);
        return new Reply.Refused<>(Refusal.NO_ELIGIBLE_REPLICA, EligibilityReport.nobodyIn(group, viewOf(group)));
    }

    private Reply<Elected> replyOf(Election election) {
        return new Reply.Done<>(new Elected(RoleViews.of(election.group(), liveness), election.changed()));
    }

    private void refuseForNow(BrokerGroup group, Request request) {
        refuse(request, Refusal.NO_ELIGIBLE_REPLICA, elections.whyUndecided(group));
    }

    private void refuse(Request request, Refusal refusal, String message) {
        observer.onRefused("electMaster", refusal);
        log.confirm(request.answer, new Reply.Refused<>(refusal, message));
    }

    private FirstElections firstElections() {
        return elections.firstElections();
    }

    private LivenessView viewOf(BrokerGroup group) {
        return liveness.view(group.key(), clock.nowMs());
    }
}
