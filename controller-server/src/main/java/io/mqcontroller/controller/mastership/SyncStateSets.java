package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.decide.AlterSyncStateSet;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.OpenPromotion;
import io.mqcontroller.controller.history.Observations;
import io.mqcontroller.controller.liveness.HeartbeatReport;
import io.mqcontroller.controller.liveness.HeartbeatResult;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectableOffer;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Changes SyncStateSets for masters. A master asks as soon as a replica has caught up, and the replica's last heartbeat
 * may be from before: so a change that only an old heartbeat contradicts waits for a newer one.
 */
public final class SyncStateSets implements LeaderTask {

    /** A rejected expansion of a SyncStateSet is settled with a new epoch at most this often per group. */
    private static final long SETTLE_INTERVAL_MS = 2_000;
    /** How long a change waits for a heartbeat: brokers send one each second, and wait 3 s for this answer. */
    private static final long HEARTBEAT_WAIT_MS = 2_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final LogContradictions logs;
    private final LogMarks marks;
    private final Observations observations;
    private final ControllerObserver observer;
    private final Map<GroupKey, List<Waiting>> waiting = new HashMap<>();

    /** When the SyncStateSet of a refused master must get a new epoch. */
    private final Map<GroupKey, Long> settlements = new HashMap<>();

    private record Waiting(
            ControllerService.AlterSyncStateSet request, Consumer<Reply<RoleView>> answer, long untilMs) {}

    public SyncStateSets(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            Elections elections,
            LogContradictions logs,
            LogMarks marks,
            Observations observations,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
        this.logs = logs;
        this.marks = marks;
        this.observations = observations;
        this.observer = observer;
    }

    @Override
    public String name() {
        return "sync state sets";
    }

    public void alter(
            BrokerGroup group, ControllerService.AlterSyncStateSet request, Consumer<Reply<RoleView>> answer) {
        attempt(group, new Waiting(request, answer, clock.nowMs() + HEARTBEAT_WAIT_MS));
    }

    /** Takes in a heartbeat, on any member. */
    public void heard(HeartbeatReport report, HeartbeatResult result) {
        logs.heard(report, result == HeartbeatResult.NEWS);
        if (!waiting.isEmpty() && !log.isBroken()) {
            attemptAgain(report.group());
        }
    }

    /** Ends the wait of the requests that name this replica: their master has not seen the store of its next process. */
    public void beforeRegistration(GroupKey key, BrokerId id) {
        List<Waiting> ofGroup = waiting.get(key);
        if (ofGroup != null) {
            ofGroup.replaceAll(one ->
                    one.request.newSet().contains(id) ? new Waiting(one.request, one.answer, clock.nowMs()) : one);
            attemptAgain(key);
        }
    }

    private void attemptAgain(GroupKey key) {
        for (Waiting one : Optional.ofNullable(waiting.remove(key)).orElse(List.of())) {
            // Looked up for each request: the one before may have changed the group.
            log.group(key)
                    .ifPresentOrElse(
                            group -> attempt(group, one),
                            () -> refuse(one.answer, Refusal.UNKNOWN_GROUP, "group " + key + " was removed"));
        }
    }

    private void attempt(BrokerGroup group, Waiting asked) {
        SortedMap<BrokerId, String> barred = barred(group, asked.request);
        boolean mayPass = barred.keySet().stream().noneMatch(id -> logs.isForeign(group, id));
        if (!barred.isEmpty() && mayPass && clock.nowMs() < asked.untilMs) {
            waiting.computeIfAbsent(group.key(), key -> new ArrayList<>(1)).add(asked);
            return;
        }
        GroupSoftState state = elections.softState(group.key());
        // A master with an agent handles a refusal; others need a new epoch.
        boolean mustSettle = !hasAgent(group);
        long settleDueMs = state.settledAtMs + SETTLE_INTERVAL_MS;
        ControllerService.AlterSyncStateSet request = asked.request;
        Decision<AlterSyncStateSet.Altered> decision = AlterSyncStateSet.decide(
                group,
                new AlterSyncStateSet.Request(
                        request.master(),
                        request.masterEpoch(),
                        request.newSet(),
                        request.knownEpoch(),
                        mustSettle && clock.nowMs() >= settleDueMs,
                        barred),
                liveness.view(group.key(), clock.nowMs()));
        if (decision instanceof Decision.Refused<AlterSyncStateSet.Altered> refused) {
            if (mustSettle && isOfJoining(refused.refusal())) {
                settlements.putIfAbsent(group.key(), settleDueMs);
            }
            refuse(asked.answer, refused.refusal(), refused.message());
        } else {
            accept(group, (Decision.Accepted<AlterSyncStateSet.Altered>) decision, request.electable(), asked.answer);
        }
    }

    private void accept(
            BrokerGroup before,
            Decision.Accepted<AlterSyncStateSet.Altered> accepted,
            ElectableOffer offer,
            Consumer<Reply<RoleView>> answer) {
        GroupKey key = before.key();
        Reply<RoleView> reply = new Reply.Done<>(RoleViews.of(accepted.result().group(), liveness));
        if (accepted.records().isEmpty()) {
            log.confirm(answer, reply);
            return;
        }
        if (accepted.result().settled()) {
            noteSettled(key);
        }
        settlements.remove(key);
        marks.onJoining(before, accepted.result().group().syncStateSet());
        List<MetadataRecord> records = new ArrayList<>(accepted.records());
        if (dropsDeadSlave(before, accepted.result().group().syncStateSet())) {
            records.add(new MetadataRecord.CauseNoted(key, MetadataRecord.CauseNoted.Cause.SLAVE_DOWN));
        }
        if (!offer.isEmpty() && hasAgent(before)) {
            OpenPromotion.withSet(
                            before,
                            elections.viewOf(before),
                            accepted.result().group().syncStateSet(),
                            offer)
                    .ifPresent(open -> records.add(new MetadataRecord.PromotionChanged(key, Optional.of(open))));
        }
        log.append(records, answer, reply);
        observations
                .ofShrink(before, accepted.result().group().syncStateSet())
                .ifPresent(note -> log.explain(records, note));
    }

    private boolean dropsDeadSlave(BrokerGroup before, SyncStateSet next) {
        for (BrokerId id : before.syncStateSet().members()) {
            if (!next.contains(id) && !liveness.isAlive(before.key(), id)) {
                return true;
            }
        }
        return false;
    }

    private void noteSettled(GroupKey key) {
        elections.softState(key).settledAtMs = clock.nowMs();
        observer.onSyncStateSetSettled(key);
    }

    /** The replicas that must not join because of their own reports, with the reasons. Dead ones can't join anyway. */
    private SortedMap<BrokerId, String> barred(BrokerGroup group, ControllerService.AlterSyncStateSet request) {
        SortedMap<BrokerId, String> barred = new TreeMap<>();
        if (group.isMaster(request.master()) && group.masterEpoch() == request.masterEpoch()) {
            for (BrokerId id : request.newSet()) {
                boolean joins = !group.syncStateSet().contains(id) && liveness.isAlive(group.key(), id);
                String contradiction = joins ? logs.contradiction(group, id).text() : "";
                if (!contradiction.isEmpty()) {
                    barred.put(id, contradiction);
                } else if (joins && marks.isBehindSinceRestart(group, id)) {
                    barred.put(id, "it has restarted; it joins when its heartbeat shows the master's log");
                }
            }
        }
        return barred;
    }

    private static boolean hasAgent(BrokerGroup group) {
        return group.masterReplica().map(Replica::agent).orElse(false);
    }

    private static boolean isOfJoining(Refusal refusal) {
        return refusal == Refusal.REPLICA_NOT_ALIVE || refusal == Refusal.BAD_SYNC_STATE_SET;
    }

    /**
     * Answers requests that have waited long enough, and gives SyncStateSets a new epoch after a refusal. Without that
     * a master without an agent would go on waiting for the replica that could not join; it looks for a set with a
     * higher epoch each 5 s.
     */
    @Override
    public void advance() {
        if (clock.nowMs() < dueMs()) {
            return;
        }
        List.copyOf(waiting.keySet()).stream()
                .filter(key -> waiting.get(key).stream().anyMatch(one -> clock.nowMs() >= one.untilMs))
                .forEach(this::attemptAgain);
        List<GroupKey> due = settlements.entrySet().stream()
                .filter(one -> clock.nowMs() >= one.getValue())
                .map(Map.Entry::getKey)
                .toList();
        for (GroupKey key : due) {
            settlements.remove(key);
            log.group(key)
                    .filter(group -> group.master().isPresent() && !hasAgent(group))
                    .ifPresent(group -> {
                        noteSettled(key);
                        log.append(List.of(AlterSyncStateSet.settled(group)));
                    });
        }
    }

    @Override
    public long dueMs() {
        long dueMs = Long.MAX_VALUE;
        for (long settlementMs : settlements.values()) {
            dueMs = Math.min(dueMs, settlementMs);
        }
        for (List<Waiting> ofGroup : waiting.values()) {
            for (Waiting one : ofGroup) {
                dueMs = Math.min(dueMs, one.untilMs);
            }
        }
        return dueMs;
    }

    /** Only the next leader can serve the waiting requests. */
    @Override
    public void onFollowing() {
        List<List<Waiting>> all = List.copyOf(waiting.values());
        waiting.clear();
        settlements.clear();
        all.forEach(ofGroup -> ofGroup.forEach(one -> one.answer.accept(new Reply.NotLeader<>(log.leader()))));
    }

    private void refuse(Consumer<Reply<RoleView>> answer, Refusal refusal, String message) {
        observer.onRefused("alterSyncStateSet", refusal);
        log.confirm(answer, new Reply.Refused<>(refusal, message));
    }
}
