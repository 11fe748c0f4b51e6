package io.mqcontroller.controller.state;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Replicated state of a broker group: replicas, master and SyncStateSet. Invariants: a master is a replica and in the
 * SyncStateSet; every member of the SyncStateSet is a replica.
 *
 * <table>
 * <caption>Transitions</caption>
 * <tr><th>from</th><th>cause</th><th>to</th></tr>
 * <tr><td>none</td><td>first id applied for, or a replica adopted</td><td>never elected</td></tr>
 * <tr><td>never elected</td><td>first election</td><td>has a master</td></tr>
 * <tr><td>has a master</td><td>it dies, restarts, is replaced or handed over</td><td>has a master, higher masterEpoch</td></tr>
 * <tr><td>has a master</td><td>it dies and no other is eligible, or it is removed</td><td>no master, higher masterEpoch</td></tr>
 * <tr><td>no master</td><td>a replica is eligible again</td><td>has a master, higher masterEpoch</td></tr>
 * <tr><td>any</td><td>all its replicas are removed</td><td>tombstone</td></tr>
 * </table>
 *
 * @param nextBrokerId the id that the next new replica is offered; never goes back
 * @param everElected whether it has had a master since it was made; until then any replica may become master
 * @param master empty before the first election, and after an election without an eligible replica
 * @param masterEpoch grows with each new master, each restart of a master, and when "no master" is recorded; never goes
 *     back
 * @param weakestAckRule weakest rule under which a master may still be acknowledging writes
 * @param promotion ends when master or SyncStateSet change, and with a lease that keeps no former member
 * @param losses open ones, and resolved ones whose files still exist; the oldest first
 * @param pause of this group alone; see {@link ClusterMetadata#pauseOf}
 * @param minimum the {@code minInSyncReplicas} of its brokers that have no value of their own
 * @param admission which unknown hosts may join it
 */
public record BrokerGroup(
        GroupKey key,
        SortedMap<BrokerId, Replica> replicas,
        long nextBrokerId,
        boolean everElected,
        Optional<BrokerId> master,
        int masterEpoch,
        SyncStateSet syncStateSet,
        AckRule weakestAckRule,
        Optional<Promotion> promotion,
        List<MessageLoss> losses,
        Optional<ElectionPause> pause,
        int minimum,
        Admission admission) {
    public BrokerGroup {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(syncStateSet, "syncStateSet");
        Objects.requireNonNull(weakestAckRule, "weakestAckRule");
        Objects.requireNonNull(promotion, "promotion");
        Objects.requireNonNull(pause, "pause");
        Objects.requireNonNull(admission, "admission");
        losses = List.copyOf(losses);
        replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
    }

    /** A group without losses and without a pause, with a minimum of one, and closed to unknown hosts. */
    public BrokerGroup(
            GroupKey key,
            SortedMap<BrokerId, Replica> replicas,
            long nextBrokerId,
            boolean everElected,
            Optional<BrokerId> master,
            int masterEpoch,
            SyncStateSet syncStateSet,
            AckRule weakestAckRule,
            Optional<Promotion> promotion) {
        this(
                key,
                replicas,
                nextBrokerId,
                everElected,
                master,
                masterEpoch,
                syncStateSet,
                weakestAckRule,
                promotion,
                List.of(),
                Optional.empty(),
                1,
                Admission.CLOSED);
    }

    public boolean hasOpenLoss() {
        return !losses.isEmpty() && losses.stream().anyMatch(MessageLoss::isOpen);
    }

    public Optional<Replica> masterReplica() {
        return master.map(replicas::get);
    }

    /** The replicas outside the SyncStateSet that are recorded as electable. */
    public SortedSet<BrokerId> formerMembers() {
        return promotion.isPresent() ? promotion.get().formerMembers() : Collections.emptySortedSet();
    }

    public boolean has(BrokerId id) {
        return replicas.containsKey(id);
    }

    /** Whether some of its replicas have an agent and some have none. */
    public boolean isMixed() {
        long agents = replicas.values().stream().filter(Replica::agent).count();
        return agents > 0 && agents < replicas.size();
    }

    public boolean isMaster(BrokerId id) {
        return master.isPresent() && master.get().equals(id);
    }

    BrokerGroup replay(MetadataRecord.ReplicaAdded r) {
        Replica added = new Replica(
                r.id(), r.address(), r.registerCheckCode(), r.agent(), false, OptionalLong.empty(), LogMark.NONE, 0);
        return new BrokerGroup(
                key,
                replicasWith(added),
                r.nextBrokerId(),
                everElected,
                master,
                masterEpoch,
                syncStateSet,
                weakestAckRule,
                promotion,
                losses,
                pause,
                minimum,
                admission);
    }

    BrokerGroup replay(MetadataRecord.ReplicaRegistered r) {
        return with(replicas.get(r.id()).registered(r.address(), r.agent()));
    }

    BrokerGroup replay(MetadataRecord.ReplicaDrained r) {
        return with(replicas.get(r.id()).drained(r.drained(), r.atWallMs()));
    }

    BrokerGroup replay(MetadataRecord.ReplicaLogParted r) {
        return with(replicas.get(r.id()).partedAt(r.at()));
    }

    BrokerGroup replay(MetadataRecord.ReplicaLogMarked r) {
        return with(replicas.get(r.id()).marked(r.mark()));
    }

    /** The group after this record; assigns, decides nothing. */
    public BrokerGroup replay(MetadataRecord.MasterChanged r) {
        return new BrokerGroup(
                key,
                replicasWhenInSync(r.syncStateSet()),
                nextBrokerId,
                everElected || r.master().isPresent(),
                r.master(),
                r.masterEpoch(),
                r.syncStateSet(),
                weakestAckRule,
                Optional.empty(),
                losses,
                pause,
                minimum,
                admission);
    }

    /** The group after this record; assigns, decides nothing. */
    public BrokerGroup replay(MetadataRecord.SyncStateSetChanged r) {
        return new BrokerGroup(
                key,
                replicasWhenInSync(r.syncStateSet()),
                nextBrokerId,
                everElected,
                master,
                masterEpoch,
                r.syncStateSet(),
                weakestAckRule,
                Optional.empty(),
                losses,
                pause,
                minimum,
                admission);
    }

    BrokerGroup replay(MetadataRecord.ReplicasRemoved r) {
        SortedMap<BrokerId, Replica> remaining = new TreeMap<>(replicas);
        remaining.keySet().removeAll(r.ids());
        // A removed id may be adopted again, with another log.
        return with(remaining, weakestAckRule, promotion.map(open -> open.without(r.ids())));
    }

    BrokerGroup replay(MetadataRecord.WeakestAckRuleChanged r) {
        return with(replicas, r.rule(), promotion);
    }

    BrokerGroup replay(MetadataRecord.PromotionChanged r) {
        return with(replicas, weakestAckRule, r.promotion());
    }

    BrokerGroup replay(MetadataRecord.MinimumChanged r) {
        return new BrokerGroup(
                key,
                replicas,
                nextBrokerId,
                everElected,
                master,
                masterEpoch,
                syncStateSet,
                weakestAckRule,
                promotion,
                losses,
                pause,
                r.minimum(),
                admission);
    }

    BrokerGroup replay(MetadataRecord.AdmissionChanged r) {
        return new BrokerGroup(
                key,
                replicas,
                nextBrokerId,
                everElected,
                master,
                masterEpoch,
                syncStateSet,
                weakestAckRule,
                promotion,
                losses,
                pause,
                minimum,
                r.admission());
    }

    BrokerGroup replay(MetadataRecord.ReplicaBound r) {
        return with(replicas.get(r.id()).bound(r.binding()));
    }

    BrokerGroup with(List<MessageLoss> newLosses, Optional<ElectionPause> newPause) {
        return new BrokerGroup(
                key,
                replicas,
                nextBrokerId,
                everElected,
                master,
                masterEpoch,
                syncStateSet,
                weakestAckRule,
                promotion,
                newLosses,
                newPause,
                minimum,
                admission);
    }

    private BrokerGroup with(Replica changed) {
        return with(replicasWith(changed), weakestAckRule, promotion);
    }

    private BrokerGroup with(SortedMap<BrokerId, Replica> newReplicas, AckRule rule, Optional<Promotion> newPromotion) {
        return new BrokerGroup(
                key,
                newReplicas,
                nextBrokerId,
                everElected,
                master,
                masterEpoch,
                syncStateSet,
                rule,
                newPromotion,
                losses,
                pause,
                minimum,
                admission);
    }

    /** Clears {@link Replica#partedAt} of members of the set: they have the master's log. */
    private SortedMap<BrokerId, Replica> replicasWhenInSync(SyncStateSet set) {
        SortedMap<BrokerId, Replica> changed = replicas;
        for (Replica replica : replicas.values()) {
            if (replica.partedAt().isPresent() && set.contains(replica.id())) {
                changed = changed == replicas ? new TreeMap<>(replicas) : changed;
                changed.put(replica.id(), replica.partedAt(OptionalLong.empty()));
            }
        }
        return changed;
    }

    private SortedMap<BrokerId, Replica> replicasWith(Replica replica) {
        SortedMap<BrokerId, Replica> changed = new TreeMap<>(replicas);
        changed.put(replica.id(), replica);
        return changed;
    }
}
