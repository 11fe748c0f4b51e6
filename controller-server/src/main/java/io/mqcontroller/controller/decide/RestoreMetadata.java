package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tombstone;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Makes the first state of new controllers from an old snapshot. The cluster went on after the snapshot, for an unknown
 * time. So the members of groups are restored, but not masters and SyncStateSets: each group begins with a first
 * election, by the logs of its replicas. Numbers that must never go back leap above all that may have been assigned
 * since: masterEpochs, epochs of SyncStateSets, and broker ids.
 */
public final class RestoreMetadata {
    /** Leap of the broker ids: more than a group gets replicas between a snapshot and the loss of its controllers. */
    private static final int BROKER_IDS_AFTER_LOSS = 100;

    private RestoreMetadata() {}

    public static ClusterMetadata from(ClusterMetadata old) {
        return new ClusterMetadata(
                each(old.groups(), RestoreMetadata::from),
                each(old.tombstones(), RestoreMetadata::from),
                old.masterLeaseMs(),
                Optional.empty(),
                old.lifecycles(),
                old.admissionsSinceWallMs(),
                // The new controllers may reuse the ids, and that maintenance is long over.
                TreePMap.empty(),
                old.settings());
    }

    private static <V> PSortedMap<GroupKey, V> each(PSortedMap<GroupKey, V> old, UnaryOperator<V> change) {
        SortedMap<GroupKey, V> changed = new TreeMap<>();
        old.forEach((key, value) -> changed.put(key, change.apply(value)));
        return TreePMap.fromSortedMap(changed);
    }

    private static BrokerGroup from(BrokerGroup old) {
        SortedMap<BrokerId, Replica> replicas = new TreeMap<>();
        old.replicas().forEach((id, replica) -> replicas.put(id, replica.adopted()));
        int masterEpoch = masterEpochAfter(old.masterEpoch());
        return new BrokerGroup(
                old.key(),
                replicas,
                nextBrokerIdAfter(old.nextBrokerId()),
                false,
                Optional.empty(),
                masterEpoch,
                new SyncStateSet(
                        SyncStateSet.EMPTY.members(),
                        ElectMaster.setEpochAfterLoss(old.syncStateSet().epoch(), masterEpoch)),
                AckRule.WEAKER,
                Optional.empty(),
                old.losses(),
                Optional.empty(),
                old.minimum(),
                old.admission());
    }

    private static Tombstone from(Tombstone old) {
        int masterEpoch = masterEpochAfter(old.masterEpoch());
        return new Tombstone(
                nextBrokerIdAfter(old.nextBrokerId()),
                masterEpoch,
                ElectMaster.setEpochAfterLoss(old.syncStateSetEpoch(), masterEpoch));
    }

    private static int masterEpochAfter(int old) {
        return Math.addExact(old, ElectMaster.MASTER_EPOCHS_AFTER_LOSS);
    }

    private static long nextBrokerIdAfter(long old) {
        return Math.addExact(old, BROKER_IDS_AFTER_LOSS);
    }
}
