package io.mqcontroller.controller.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The replicated metadata as one immutable value: all groups, and the tombstones of removed ones. A name is in at most
 * one of the two. The maps are persistent: a changed copy shares all but one path of its tree, so keeping a state costs nothing.
 *
 * @param masterLeaseMs no lease of a master that may still run is longer; until something else is recorded {@link
 *     #INITIAL_MASTER_LEASE_MS}
 * @param pause of all groups
 * @param lifecycles all but {@link Lifecycle#SERVING}
 * @param admissionsSinceWallMs since when the hosts of replicas are recorded; 0: they are not yet
 * @param drainedServers each with the machine with which it was drained, or ""
 */
public record ClusterMetadata(
        PSortedMap<GroupKey, BrokerGroup> groups,
        PSortedMap<GroupKey, Tombstone> tombstones,
        long masterLeaseMs,
        Optional<ElectionPause> pause,
        PSortedMap<GroupKey, Lifecycle> lifecycles,
        long admissionsSinceWallMs,
        PSortedMap<Server, String> drainedServers,
        BrokerSettings settings) {
    /** Length of leases if the log has no record about it; must never change. */
    public static final long INITIAL_MASTER_LEASE_MS = 2_000;

    public static final ClusterMetadata EMPTY =
            new ClusterMetadata(TreePMap.empty(), TreePMap.empty(), INITIAL_MASTER_LEASE_MS);

    public ClusterMetadata {
        Objects.requireNonNull(groups, "groups");
        Objects.requireNonNull(tombstones, "tombstones");
    }

    /** Metadata that has only groups, tombstones and the length of leases. */
    public ClusterMetadata(
            PSortedMap<GroupKey, BrokerGroup> groups, PSortedMap<GroupKey, Tombstone> tombstones, long masterLeaseMs) {
        this(
                groups,
                tombstones,
                masterLeaseMs,
                Optional.empty(),
                TreePMap.empty(),
                0,
                TreePMap.empty(),
                BrokerSettings.NONE);
    }

    /** The pause of this group or of all groups, whichever ends later. */
    public Optional<ElectionPause> pauseOf(BrokerGroup group) {
        if (pause.isEmpty()) {
            return group.pause();
        }
        return group.pause()
                .filter(own -> own.untilWallMs() > pause.get().untilWallMs())
                .or(() -> pause);
    }

    public Optional<BrokerGroup> group(GroupKey key) {
        return Optional.ofNullable(groups.get(key));
    }

    public Lifecycle lifecycleOf(GroupKey key) {
        return Objects.requireNonNullElse(lifecycles.get(key), Lifecycle.SERVING);
    }

    /** The numbers from which a new group of this name must go on. */
    public Tombstone tombstone(GroupKey key) {
        Tombstone tombstone = tombstones.get(key);
        return tombstone == null ? Tombstone.NONE : tombstone;
    }

    /** The groups of this name, one for each cluster that uses it, in order of the cluster's name. */
    public List<BrokerGroup> groupsNamed(String brokerName) {
        List<BrokerGroup> named = new ArrayList<>(1);
        // A tail map would copy a path of the tree for each call.
        for (Map.Entry<GroupKey, BrokerGroup> entry = groups.ceilingEntry(new GroupKey("", brokerName));
                entry != null && entry.getKey().brokerName().equals(brokerName);
                entry = groups.higherEntry(entry.getKey())) {
            named.add(entry.getValue());
        }
        return named;
    }

    /**
     * The state after this record. Assigns what the record says, alike on every member, forever: no check, no increment, no
     * refusal.
     *
     * @throws IllegalStateException if the record is about a group that is not there: the log is not the one that this state
     *     came from
     */
    public ClusterMetadata replay(MetadataRecord record) {
        Draft next = new Draft(this);
        switch (record) {
            case MetadataRecord.GroupCreated created -> {
                next.groups = groups.plus(created.group(), newGroup(created));
                next.tombstones = tombstones.minus(created.group());
            }
            case MetadataRecord.GroupRemoved(GroupKey key, Tombstone tombstone) -> {
                next.groups = groups.minus(key);
                next.tombstones = tombstones.plus(key, tombstone);
            }
            case MetadataRecord.MasterLeaseChanged changed -> next.masterLeaseMs = changed.leaseMs();
            case MetadataRecord.GlobalPauseChanged changed -> next.pause = changed.pause();
            case MetadataRecord.AdmissionsBegan began -> next.admissionsSinceWallMs = began.wallMs();
            case MetadataRecord.ServerDrained(Server server, boolean drained, String machine) ->
                next.drainedServers = drained ? drainedServers.plus(server, machine) : drainedServers.minus(server);
            case MetadataRecord.SettingsChanged changed ->
                next.settings = settings.with(changed.scope(), changed.settings());
            case MetadataRecord.LifecycleChanged(GroupKey key, Lifecycle lifecycle) ->
                next.lifecycles =
                        lifecycle.equals(Lifecycle.SERVING) ? lifecycles.minus(key) : lifecycles.plus(key, lifecycle);
            case MetadataRecord.OfGroup ofGroup ->
                next.groups = groups.plus(ofGroup.group(), changed(groupOf(ofGroup), ofGroup));
        }
        return next.build();
    }

    /** Copies a state, so that each kind of record names only the components that it changes. */
    private static final class Draft {
        PSortedMap<GroupKey, BrokerGroup> groups;
        PSortedMap<GroupKey, Tombstone> tombstones;
        long masterLeaseMs;
        Optional<ElectionPause> pause;
        PSortedMap<GroupKey, Lifecycle> lifecycles;
        long admissionsSinceWallMs;
        PSortedMap<Server, String> drainedServers;
        BrokerSettings settings;

        Draft(ClusterMetadata state) {
            groups = state.groups();
            tombstones = state.tombstones();
            masterLeaseMs = state.masterLeaseMs();
            pause = state.pause();
            lifecycles = state.lifecycles();
            admissionsSinceWallMs = state.admissionsSinceWallMs();
            drainedServers = state.drainedServers();
            settings = state.settings();
        }

        ClusterMetadata build() {
            return new ClusterMetadata(
                    groups,
                    tombstones,
                    masterLeaseMs,
                    pause,
                    lifecycles,
                    admissionsSinceWallMs,
                    drainedServers,
                    settings);
        }
    }

    private BrokerGroup groupOf(MetadataRecord.OfGroup record) {
        BrokerGroup group = groups.get(record.group());
        if (group == null) {
            throw new IllegalStateException("record of a group that does not exist: " + record);
        }
        return group;
    }

    /** The state after all of these, in order. */
    public ClusterMetadata replayAll(List<MetadataRecord> records) {
        ClusterMetadata state = this;
        for (MetadataRecord record : records) {
            state = state.replay(record);
        }
        return state;
    }

    private static BrokerGroup newGroup(MetadataRecord.GroupCreated created) {
        return new BrokerGroup(
                created.group(),
                new TreeMap<>(),
                created.nextBrokerId(),
                false,
                Optional.empty(),
                created.masterEpoch(),
                new SyncStateSet(SyncStateSet.EMPTY.members(), created.syncStateSetEpoch()),
                AckRule.WEAKER,
                Optional.empty());
    }

    private static BrokerGroup changed(BrokerGroup group, MetadataRecord.OfGroup record) {
        return switch (record) {
            case MetadataRecord.SyncStateSetChanged changed -> group.replay(changed);
            case MetadataRecord.MasterChanged changed -> group.replay(changed);
            case MetadataRecord.ReplicaAdded added -> group.replay(added);
            case MetadataRecord.ReplicaRegistered registered -> group.replay(registered);
            case MetadataRecord.ReplicasRemoved removed -> group.replay(removed);
            case MetadataRecord.ReplicaDrained drained -> group.replay(drained);
            case MetadataRecord.ReplicaLogParted parted -> group.replay(parted);
            case MetadataRecord.ReplicaLogMarked marked -> group.replay(marked);
            case MetadataRecord.PromotionChanged changed -> group.replay(changed);
            case MetadataRecord.LossesChanged changed -> group.with(changed.losses(), group.pause());
            case MetadataRecord.PauseChanged changed -> group.with(group.losses(), changed.pause());
            case MetadataRecord.MinimumChanged changed -> group.replay(changed);
            case MetadataRecord.AdmissionChanged changed -> group.replay(changed);
            case MetadataRecord.ReplicaBound bound -> group.replay(bound);
            case MetadataRecord.CauseNoted _ -> group;
            case MetadataRecord.WeakestAckRuleChanged changed -> group.replay(changed);
            case MetadataRecord.GroupCreated _, MetadataRecord.GroupRemoved _, MetadataRecord.LifecycleChanged _ ->
                throw new AssertionError("not a change within a group: " + record);
        };
    }
}
