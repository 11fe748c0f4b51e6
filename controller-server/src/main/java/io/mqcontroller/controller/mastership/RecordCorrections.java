package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Corrects the record of a group when agents contradict it, as after the controllers' stores were rolled back to a backup.
 *
 * <p>The correction is a record of "no master" above all reported epochs, with the SyncStateSet that the agents know. An ordinary
 * election follows. Until then no lease is renewed, and no replica is elected from the outdated set.
 */
public final class RecordCorrections implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(RecordCorrections.class);

    /** For how long the leader waits for replicas that may know more. Agents find a leader sooner. */
    private static final long WITNESS_WAIT_MS = 5_000;

    /** Longer than an agent lets a switch take before it resigns. */
    private static final long PROMOTION_WAIT_MS = 35_000;

    /** A replica that keeps reporting wrong epochs must not keep a group in elections. */
    private static final long PAUSE_MS = 30_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final MasterLeases leases;
    private final Map<GroupKey, Testimony> disputes = new HashMap<>();
    private final Map<GroupKey, Long> correctedMs = new HashMap<>();
    private final Map<GroupKey, Unconfirmed> unconfirmed = new HashMap<>();

    /** Since when the master of this epoch has reported another role. */
    private record Unconfirmed(int masterEpoch, long sinceMs) {}

    public RecordCorrections(
            LoopClock clock, DecisionLog log, ReplicaLiveness liveness, Elections elections, MasterLeases leases) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
        this.leases = leases;
    }

    /** Checks the record against a heartbeat, and corrects it when enough is known. Heartbeats are the only clock of this. */
    public void check(AgentHeartbeat heartbeat, BrokerGroup group) {
        Testimony testimony = disputes.get(group.key());
        if (testimony != null && testimony.isSettledBy(group)) {
            disputes.remove(group.key());
            testimony = null;
        }
        if (testimony == null) {
            boolean contradicts = isOverdueAsMaster(heartbeat, group) || Testimony.contradicts(heartbeat, group);
            if (!contradicts || !mayCorrect(group)) {
                return;
            }
            testimony = new Testimony(group, clock.nowMs());
            disputes.put(group.key(), testimony);
            logDispute(heartbeat, group);
        }
        testimony.add(heartbeat, group);
        elections.softState(group.key()).isDisputedUpTo(testimony.newestEpoch());
        LivenessView live = liveness.view(group.key(), clock.nowMs());
        if (testimony.isComplete(group, live) || clock.nowMs() - testimony.sinceMs() >= WITNESS_WAIT_MS) {
            correct(testimony.correction(group, live));
        }
    }

    private boolean isOverdueAsMaster(AgentHeartbeat heartbeat, BrokerGroup group) {
        if (!group.isMaster(heartbeat.id())) {
            return false;
        }
        if (heartbeat.resigns()
                || heartbeat.role() == AgentRole.MASTER && heartbeat.roleEpoch() == group.masterEpoch()) {
            unconfirmed.remove(group.key());
            return false;
        }
        Unconfirmed since = unconfirmed.merge(
                group.key(),
                new Unconfirmed(group.masterEpoch(), clock.nowMs()),
                (before, now) -> before.masterEpoch == now.masterEpoch ? before : now);
        return clock.nowMs() - since.sinceMs >= PROMOTION_WAIT_MS;
    }

    private boolean mayCorrect(BrokerGroup group) {
        correctedMs.values().removeIf(atMs -> clock.nowMs() - atMs >= PAUSE_MS);
        return group.everElected()
                && group.masterEpoch() < Testimony.MAX_EPOCH
                && !correctedMs.containsKey(group.key());
    }

    private void correct(MetadataRecord.MasterChanged correction) {
        if (leases.holdsUpUntilMs(correction, clock.nowMs()).isPresent()) {
            return;
        }
        log.append(List.of(correction));
        disputes.remove(correction.group());
        unconfirmed.remove(correction.group());
        correctedMs.put(correction.group(), clock.nowMs());
        elections.mayBeNeeded(correction.group());
        LOG.atWarn()
                .addKeyValue("group", correction.group())
                .addKeyValue("masterEpoch", correction.masterEpoch())
                .addKeyValue("syncStateSet", correction.syncStateSet().describeMembers())
                .log("event=record_corrected");
    }

    private static void logDispute(AgentHeartbeat heartbeat, BrokerGroup group) {
        LOG.atWarn()
                .addKeyValue("group", group.key())
                .addKeyValue("masterEpoch", group.masterEpoch())
                .addKeyValue("syncStateSetEpoch", group.syncStateSet().epoch())
                .addKeyValue("broker", heartbeat.id())
                .addKeyValue("role", heartbeat.role())
                .addKeyValue("roleEpoch", heartbeat.roleEpoch())
                .addKeyValue("knownMasterEpoch", heartbeat.knownMasterEpoch())
                .addKeyValue(
                        "knownSyncStateSetEpoch",
                        heartbeat.known().syncStateSet().epoch())
                .addKeyValue("lastEpoch", heartbeat.lastEpoch())
                .log("event=record_contradicted");
    }

    @Override
    public void onFollowing() {
        disputes.clear();
        correctedMs.clear();
        unconfirmed.clear();
    }
}
