package io.mqcontroller.controller.loop;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.RecordEvents;
import io.mqcontroller.controller.history.ReplicaEvents;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Admissions;
import io.mqcontroller.controller.mastership.Drains;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.FlappingBrake;
import io.mqcontroller.controller.mastership.LogContradictions;
import io.mqcontroller.controller.mastership.LogMarks;
import io.mqcontroller.controller.mastership.MasterLeases;
import io.mqcontroller.controller.mastership.RoleAnnouncer;
import io.mqcontroller.controller.mastership.SwitchOvers;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.RecentStates;
import io.mqcontroller.controller.replication.UnreadableRecordException;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.status.SlaveLags;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.Observation;
import io.mqcontroller.raft.core.Entry;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Has committed records take effect outside the replicated state: brokers are told, and the history, log and leader's tasks. */
final class CommittedRecords {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerCore.class);

    /** After its start a follower catches up on elections of unknown age, which must not count as flapping. */
    private static final long CATCH_UP_MS = 5_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final RecentStates recentStates;
    private final ReplicaLiveness liveness;
    private final MasterLeases leases;
    private final Elections elections;
    private final SwitchOvers switchOvers;
    private final LogMarks marks;
    private final FlappingBrake brake;
    private final AgentStatuses agents;
    private final Drains drains;
    private final LogContradictions logs;
    private final SlaveLags lags;
    private final RoleAnnouncer announcer;
    private final Admissions admissions;
    private final EventHistory history;
    private final ReplicaEvents replicaEvents;
    private final ControllerObserver observer;

    /** Whether this member has heard of a leader since it started. */
    private boolean knowsLeader;

    private long caughtUpAtMs = Long.MAX_VALUE;

    CommittedRecords(
            LoopClock clock,
            DecisionLog log,
            RecentStates recentStates,
            ReplicaLiveness liveness,
            MasterLeases leases,
            Elections elections,
            SwitchOvers switchOvers,
            LogMarks marks,
            FlappingBrake brake,
            AgentStatuses agents,
            Drains drains,
            LogContradictions logs,
            SlaveLags lags,
            RoleAnnouncer announcer,
            Admissions admissions,
            EventHistory history,
            ReplicaEvents replicaEvents,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.recentStates = recentStates;
        this.liveness = liveness;
        this.leases = leases;
        this.elections = elections;
        this.switchOvers = switchOvers;
        this.marks = marks;
        this.brake = brake;
        this.agents = agents;
        this.drains = drains;
        this.logs = logs;
        this.lags = lags;
        this.announcer = announcer;
        this.admissions = admissions;
        this.history = history;
        this.replicaEvents = replicaEvents;
        this.observer = observer;
    }

    /** There is a leader: what is committed from now on is news. */
    void onLeaderKnown() {
        knowsLeader = true;
        caughtUpAtMs = Math.min(caughtUpAtMs, clock.nowMs() + CATCH_UP_MS);
    }

    /** @throws UnreadableRecordException if this member cannot follow the log any further */
    void take(List<Entry> entries) {
        List<DecisionLog.Effect> effects;
        try {
            effects = log.onCommitted(entries);
        } catch (UnreadableRecordException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new UnreadableRecordException("a committed record does not fit the state: " + e.getMessage(), e);
        }
        for (DecisionLog.Effect effect : effects) {
            recentStates.add(effect.index(), effect.after(), effect.records().size());
            if (!isReadBack(effect)) {
                effect.records().forEach(CommittedRecords::report);
            }
            if (effect.own() || clock.nowMs() >= caughtUpAtMs) {
                effect.records().forEach(record -> brake.onCommitted(record, effect.before()));
            }
            if (!effect.own() && clock.nowMs() >= caughtUpAtMs) {
                effect.records().forEach(record -> noteNewGroup(record, effect.before()));
            }
            effect.records().forEach(record -> compareLogs(record, effect.before()));
            effect.records().forEach(record -> onEffect(record, effect));
            if (effect.own()) {
                announceNewReplicas(effect.records());
            }
        }
        // Last, so that no announcement waits for the history or fails with it.
        effects.forEach(this::addToHistory);
    }

    /** Entries before the first leader is known are this member's own log, read back after a start. */
    private boolean isReadBack(DecisionLog.Effect effect) {
        return !effect.own() && !knowsLeader;
    }

    private void addToHistory(DecisionLog.Effect effect) {
        RecordEvents.apply(history, effect, isReadBack(effect) ? 0 : clock.wallMs());
        for (MetadataRecord record : effect.records()) {
            if (effect.own() && record instanceof MetadataRecord.MasterChanged changed) {
                elections.causes().committed(changed);
            }
        }
    }

    /** Each member logs these; a new master only the one that has decided it. */
    private static void report(MetadataRecord record) {
        switch (record) {
            case MetadataRecord.ReplicasRemoved removed ->
                LOG.atInfo()
                        .addKeyValue("group", removed.group())
                        .addKeyValue("brokers", removed.ids())
                        .log("event=replicas_removed");
            case MetadataRecord.ReplicaDrained drained ->
                LOG.atInfo()
                        .addKeyValue("group", drained.group())
                        .addKeyValue("broker", drained.id())
                        .addKeyValue("drained", drained.drained())
                        .log("event=replica_drained");
            case MetadataRecord.ServerDrained drained ->
                LOG.atInfo()
                        .addKeyValue("server", quoted(drained.server().toString()))
                        .addKeyValue("drained", drained.drained())
                        .log("event=server_drained");
            case MetadataRecord.WeakestAckRuleChanged changed ->
                LOG.atInfo()
                        .addKeyValue("group", changed.group())
                        .addKeyValue("rule", changed.rule())
                        .log("event=weakest_ack_rule_recorded");
            case MetadataRecord.ReplicaLogParted parted ->
                LOG.atWarn()
                        .addKeyValue("group", parted.group())
                        .addKeyValue("broker", parted.id())
                        .addKeyValue("at", parted.at().isPresent() ? parted.at().getAsLong() : "no more")
                        .addKeyValue("effect", quoted("it does not join the SyncStateSet"))
                        .log("event=replica_log_parted");
            case MetadataRecord.MasterLeaseChanged changed ->
                LOG.atInfo().addKeyValue("lease_ms", changed.leaseMs()).log("event=master_lease_recorded");
            case MetadataRecord.GroupRemoved removed ->
                LOG.atInfo()
                        .addKeyValue("group", removed.group())
                        .addKeyValue("kept", removed.tombstone())
                        .log("event=group_removed");
            default -> {}
        }
    }

    private void noteNewGroup(MetadataRecord record, ClusterMetadata before) {
        if (record instanceof MetadataRecord.ReplicaAdded added
                && before.group(added.group()).isEmpty()) {
            admissions.onGroupCreated(added);
        }
    }

    private void compareLogs(MetadataRecord record, ClusterMetadata before) {
        switch (record) {
            case MetadataRecord.MasterChanged changed -> {
                boolean first = !before.group(changed.group())
                        .map(BrokerGroup::everElected)
                        .orElse(false);
                logs.onMasterChanged(changed, first);
            }
            case MetadataRecord.ReplicaLogParted parted -> logs.onParted(parted);
            case MetadataRecord.ReplicasRemoved removed ->
                removed.ids().forEach(id -> logs.forget(new ReplicaKey(removed.group(), id)));
            case MetadataRecord.GroupRemoved removed -> logs.forget(removed.group());
            default -> {}
        }
    }

    private void onEffect(MetadataRecord record, DecisionLog.Effect effect) {
        switch (record) {
            case MetadataRecord.MasterChanged changed -> onMasterChanged(changed, effect);
            case MetadataRecord.SyncStateSetChanged changed
            when effect.own() -> {
                observer.onSyncStateSetAltered(changed.group());
                log.committed().metadata().group(changed.group()).ifPresent(announcer::announceToAgents);
            }
            case MetadataRecord.ReplicasRemoved removed -> {
                removed.ids().forEach(id -> forgetReplica(new ReplicaKey(removed.group(), id)));
                elections.mayBeNeeded(removed.group());
            }
            case MetadataRecord.ReplicaDrained drained -> drains.onChanged(drained.group());
            case MetadataRecord.ServerDrained _ -> drains.onServerChanged();
            case MetadataRecord.GroupRemoved removed -> forgetGroup(removed.group());
            default -> {}
        }
    }

    /** The other agents reject a replica that they do not know, and it calls its master before their next heartbeat. */
    private void announceNewReplicas(List<MetadataRecord> records) {
        records.stream()
                .filter(CommittedRecords::introducesReplica)
                .map(record -> ((MetadataRecord.OfGroup) record).group())
                .distinct()
                .forEach(key -> log.committed().metadata().group(key).ifPresent(announcer::announceToAgents));
    }

    private static boolean introducesReplica(MetadataRecord record) {
        return record instanceof MetadataRecord.ReplicaAdded
                || record instanceof MetadataRecord.ReplicaRegistered
                || record instanceof MetadataRecord.ReplicaBound;
    }

    private void forgetGroup(GroupKey group) {
        elections.causes().notNeeded(group);
        leases.forget(group);
        switchOvers.forget(group);
        lags.forget(group);
        liveness.view(group, clock.nowMs()).reports().keySet().forEach(id -> forgetReplica(new ReplicaKey(group, id)));
    }

    private void forgetReplica(ReplicaKey key) {
        liveness.forget(key);
        marks.forget(key);
        agents.forget(key);
        replicaEvents.forget(key);
    }

    private void onMasterChanged(MetadataRecord.MasterChanged changed, DecisionLog.Effect effect) {
        if (!effect.own()) {
            if (!isReadBack(effect)) {
                announcer.remember(changed.group(), clock.nowMs());
            }
            return;
        }
        Observation observed =
                effect.noteOf(changed).orElse(Event.getDefaultInstance()).getObserved();
        LOG.atLevel(changed.reason().isFailure() || changed.unclean() ? Level.WARN : Level.INFO)
                .addKeyValue("group", changed.group())
                .addKeyValue("master", changed.master().map(Object::toString).orElse("none"))
                .addKeyValue("masterEpoch", changed.masterEpoch())
                .addKeyValue("syncStateSet", changed.syncStateSet().describeMembers())
                .addKeyValue("syncStateSetEpoch", changed.syncStateSet().epoch())
                .addKeyValue("reason", changed.reason())
                .addKeyValue("observed", observed.getCode().isEmpty() ? "none" : observed.getCode())
                .addKeyValue("evidence", quoted(observed.getText().replace('"', '\'')))
                .addKeyValue("unclean", changed.unclean())
                .addKeyValue(
                        "masterAddress",
                        addressOf(
                                effect.after().metadata().group(changed.group()).flatMap(BrokerGroup::masterReplica)))
                .addKeyValue(
                        "previousAddress",
                        addressOf(effect.before().group(changed.group()).flatMap(BrokerGroup::masterReplica)))
                .log("event=master_changed");
        observer.onElection(changed.group(), changed.reason(), changed.master(), changed.unclean());
        log.committed().metadata().group(changed.group()).ifPresent(announcer::announce);
        switchOvers.onMasterChanged(changed);
    }

    private static String addressOf(Optional<Replica> master) {
        return master.map(Replica::address).orElse("none");
    }
}
