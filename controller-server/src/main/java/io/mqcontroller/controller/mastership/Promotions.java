package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.decide.RestoreSyncStateSet;
import io.mqcontroller.controller.decide.RestoreSyncStateSet.Promotion;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the SyncStateSet from before an election whose winner could not become master, so that another member can be elected.
 *
 * <p>Every controller remembers the previous sets from the committed records that it replays, so a new leader knows them too.
 * Snapshots do not hold them. A leader that knows an election only from a snapshot leaves the set as it is, which is safe.
 */
public final class Promotions {
    private static final Logger LOG = LoggerFactory.getLogger(Promotions.class);

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final Map<GroupKey, Promotion> promotions = new HashMap<>();

    public Promotions(LoopClock clock, DecisionLog log, ReplicaLiveness liveness, Elections elections) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
    }

    /** Takes in a committed batch, on any member. */
    public void onCommitted(ClusterMetadata before, List<MetadataRecord> records) {
        // One batch may change a set and then elect from it, so an election needs the state just before its own record.
        ClusterMetadata state = before;
        int replayed = 0;
        for (int i = 0; i < records.size(); i++) {
            MetadataRecord record = records.get(i);
            if (record instanceof MetadataRecord.MasterChanged changed) {
                state = state.replayAll(records.subList(replayed, i));
                replayed = i;
                onMasterChanged(state.group(changed.group()).orElseThrow(), changed);
            } else if (record instanceof MetadataRecord.SyncStateSetChanged changed) {
                promotions.remove(changed.group());
            } else if (record instanceof MetadataRecord.ReplicasRemoved removed) {
                // A removed id may be adopted again, with another log.
                promotions.remove(removed.group());
            } else if (record instanceof MetadataRecord.GroupRemoved removed) {
                promotions.remove(removed.group());
            }
        }
    }

    private void onMasterChanged(BrokerGroup before, MetadataRecord.MasterChanged changed) {
        Promotion known = promotions.get(changed.group());
        if (known != null && changed.syncStateSet().members().equals(Set.of(known.winner()))) {
            // The winner was taken for dead or elected again. Its report tells whether it accepted writes in between.
            return;
        }
        boolean byAgent =
                changed.master().map(before.replicas()::get).map(Replica::agent).orElse(false);
        if (byAgent && !changed.unclean()) {
            promotions.put(before.key(), Promotion.of(before, changed));
        } else {
            promotions.remove(before.key());
        }
    }

    /** Forgets all elections, because a snapshot has skipped the records that followed them. */
    public void clear() {
        promotions.clear();
    }

    /** Whether the sender is the recorded master, and resigns without having accepted a write under its epoch. */
    public static boolean hasFailed(AgentHeartbeat heartbeat, BrokerGroup group) {
        int since = heartbeat.promotion().noWritesSinceEpoch();
        return heartbeat.resigns()
                && group.isMaster(heartbeat.id())
                && heartbeat.roleEpoch() == group.masterEpoch()
                && since > 0
                && since <= group.masterEpoch();
    }

    /**
     * Takes in a heartbeat for which {@link #hasFailed} holds, and has the group elect again. The sender returns no lease: it
     * never had one under this epoch, and the next election must still honour the lease of the master before it.
     */
    public void onFailed(AgentHeartbeat heartbeat, BrokerGroup group) {
        elections.mayBeNeeded(group.key());
        Promotion promotion = promotions.get(group.key());
        if (promotion == null) {
            return;
        }
        RestoreSyncStateSet.decide(
                        group,
                        liveness.view(group.key(), clock.nowMs()),
                        promotion,
                        heartbeat.promotion().noWritesSinceEpoch())
                .ifPresent(restored -> {
                    log.append(List.of(restored));
                    LOG.warn(
                            "event=sync_state_set_restored group={} broker={} masterEpoch={} syncStateSet={} reason=\"{}\"",
                            group.key(),
                            heartbeat.id(),
                            group.masterEpoch(),
                            restored.syncStateSet().describeMembers(),
                            heartbeat.unfit());
                });
    }
}
