package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tombstone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Removes replicas, or a whole group, for an operator (code 1011). Removes only what is named, and never a live master;
 * ids and epochs are kept.
 */
public final class CleanBrokers {
    private CleanBrokers() {}

    /** @param ids empty: the whole group */
    public static Decision<GroupKey> decide(
            BrokerGroup group, SortedSet<BrokerId> ids, boolean cleanLiving, LivenessView live) {
        return ids.isEmpty() ? decideGroup(group, cleanLiving, live) : decideReplicas(group, ids, cleanLiving, live);
    }

    private static Decision<GroupKey> decideGroup(BrokerGroup group, boolean cleanLiving, LivenessView live) {
        if (live.isMasterAlive(group)) {
            return refused(
                    "the master " + group.master().get() + " of " + group.key() + " is alive; stop its brokers first");
        }
        if (!cleanLiving && group.master().isPresent()) {
            return refused(group.key() + " has a recorded master, "
                    + group.master().get() + "; name the replicas to remove, or include live replicas");
        }
        SortedSet<BrokerId> living = living(group.replicas().keySet(), live);
        if (!cleanLiving && !living.isEmpty()) {
            return refused("alive in " + group.key() + ": " + SyncStateSet.describe(living)
                    + "; stop them first, or include live replicas");
        }
        return Decision.of(List.of(removed(group)), group.key());
    }

    private static Decision<GroupKey> decideReplicas(
            BrokerGroup group, SortedSet<BrokerId> ids, boolean cleanLiving, LivenessView live) {
        SortedSet<BrokerId> unknown = new TreeSet<>(ids);
        unknown.removeAll(group.replicas().keySet());
        if (!unknown.isEmpty()) {
            return refused("not registered in " + group.key() + ": " + SyncStateSet.describe(unknown));
        }
        if (live.isMasterAlive(group) && ids.contains(group.master().get())) {
            return refused("replica " + group.master().get() + " is the live master of " + group.key()
                    + "; switch over first with electMaster");
        }
        SortedSet<BrokerId> living = living(ids, live);
        if (!cleanLiving && !living.isEmpty()) {
            return refused("alive in " + group.key() + ": " + SyncStateSet.describe(living)
                    + "; stop them first, or include live replicas");
        }
        if (ids.containsAll(group.replicas().keySet())) {
            return Decision.of(List.of(removed(group)), group.key());
        }
        return Decision.of(removal(group, ids), group.key());
    }

    /** The replicas leave the role of master and the SyncStateSet first, so that the group is valid after each record. */
    private static List<MetadataRecord> removal(BrokerGroup group, SortedSet<BrokerId> ids) {
        List<MetadataRecord> records = new ArrayList<>(2);
        SortedSet<BrokerId> remaining = new TreeSet<>(group.syncStateSet().members());
        boolean setShrinks = remaining.removeAll(ids);
        SyncStateSet after = setShrinks ? group.syncStateSet().changedTo(remaining) : group.syncStateSet();
        if (group.master().filter(ids::contains).isPresent()) {
            records.add(new MetadataRecord.MasterChanged(
                    group.key(),
                    Optional.empty(),
                    Math.addExact(group.masterEpoch(), 1),
                    after,
                    ElectionReason.MASTER_REMOVED,
                    false));
        } else if (setShrinks) {
            records.add(new MetadataRecord.SyncStateSetChanged(group.key(), after));
        }
        records.add(new MetadataRecord.ReplicasRemoved(group.key(), ids));
        return records;
    }

    /** Losing the master and emptying the SyncStateSet are changes as well, each with its epoch. */
    private static MetadataRecord removed(BrokerGroup group) {
        SyncStateSet set = group.syncStateSet();
        return new MetadataRecord.GroupRemoved(
                group.key(),
                new Tombstone(
                        group.nextBrokerId(),
                        group.master().isPresent() ? Math.addExact(group.masterEpoch(), 1) : group.masterEpoch(),
                        set.members().isEmpty() ? set.epoch() : Math.addExact(set.epoch(), 1)));
    }

    private static SortedSet<BrokerId> living(Collection<BrokerId> ids, LivenessView live) {
        SortedSet<BrokerId> living = new TreeSet<>(ids);
        living.removeIf(id -> !live.isAlive(id));
        return living;
    }

    private static Decision<GroupKey> refused(String message) {
        return Decision.refused(Refusal.CLEAN_REFUSED, message);
    }
}
