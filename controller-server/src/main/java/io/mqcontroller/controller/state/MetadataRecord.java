package io.mqcontroller.controller.state;

import io.mqcontroller.proto.controller.CentralSettings;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/** A replicated record: the result of a decision, with absolute values. Replaying it only assigns them. */
public sealed interface MetadataRecord {
    /** A record about one group. */
    sealed interface OfGroup extends MetadataRecord {
        GroupKey group();
    }

    /**
     * Sets {@link ClusterMetadata#masterLeaseMs}: no lease that may still run is longer. Of version 3.
     */
    record MasterLeaseChanged(long leaseMs) implements MetadataRecord {
        public MasterLeaseChanged {
            if (leaseMs < 1) {
                throw new IllegalArgumentException("a lease of " + leaseMs + " ms");
            }
        }
    }

    /** Creates a group without replicas, with the counters of its tombstone if the group existed before. */
    record GroupCreated(GroupKey group, long nextBrokerId, int masterEpoch, int syncStateSetEpoch) implements OfGroup {
        public GroupCreated {
            Objects.requireNonNull(group, "group");
        }
    }

    /**
     * Adds a replica to its group.
     *
     * @param registerCheckCode empty for a replica that was adopted
     * @param agent see {@link Replica#agent}
     */
    record ReplicaAdded(
            GroupKey group, BrokerId id, String address, String registerCheckCode, long nextBrokerId, boolean agent)
            implements OfGroup {
        public ReplicaAdded {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(address, "address");
            Objects.requireNonNull(registerCheckCode, "registerCheckCode");
        }
    }

    /** Sets the replica's address, and whether an agent hosts it. */
    record ReplicaRegistered(GroupKey group, BrokerId id, String address, boolean agent) implements OfGroup {
        public ReplicaRegistered {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(address, "address");
        }
    }

    /**
     * Sets the master, under a new masterEpoch.
     *
     * @param master empty if no replica was eligible; the SyncStateSet then keeps its members
     * @param unclean whether the master was no clean candidate: acknowledged messages may be lost
     */
    record MasterChanged(
            GroupKey group,
            Optional<BrokerId> master,
            int masterEpoch,
            SyncStateSet syncStateSet,
            ElectionReason reason,
            boolean unclean)
            implements OfGroup {
        public MasterChanged {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(master, "master");
            Objects.requireNonNull(syncStateSet, "syncStateSet");
            Objects.requireNonNull(reason, "reason");
        }
    }

    /** Sets the whole SyncStateSet. */
    record SyncStateSetChanged(GroupKey group, SyncStateSet syncStateSet) implements OfGroup {
        public SyncStateSetChanged {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(syncStateSet, "syncStateSet");
        }
    }

    /**
     * Sets whether the replica is drained: then it is master only if no other can be. Of version 4.
     */
    record ReplicaDrained(GroupKey group, BrokerId id, boolean drained, long atWallMs) implements OfGroup {
        /** Without the time, which records before version 7 lack. */
        public ReplicaDrained(GroupKey group, BrokerId id, boolean drained) {
            this(group, id, drained, 0);
        }

        public ReplicaDrained {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
        }
    }

    /**
     * Sets {@link BrokerGroup#weakestAckRule}. Of version 5.
     */
    record WeakestAckRuleChanged(GroupKey group, AckRule rule) implements OfGroup {
        public WeakestAckRuleChanged {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(rule, "rule");
        }
    }

    /**
     * Sets whether, and from which offset on, the replica's log has messages from before controller mode that the
     * group's first master did not have. Of version 6.
     */
    record ReplicaLogParted(GroupKey group, BrokerId id, OptionalLong at) implements OfGroup {
        public ReplicaLogParted {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(at, "at");
        }
    }

    /**
     * Sets {@link Replica#mark}. Of version 7.
     */
    record ReplicaLogMarked(GroupKey group, BrokerId id, LogMark mark) implements OfGroup {
        public ReplicaLogMarked {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(mark, "mark");
        }
    }

    /** Sets {@link BrokerGroup#promotion}. Of version 7, like {@link ReplicaLogMarked}. */
    record PromotionChanged(GroupKey group, Optional<Promotion> promotion) implements OfGroup {
        public PromotionChanged {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(promotion, "promotion");
        }
    }

    /** Sets {@link BrokerGroup#losses}. Of version 7. */
    record LossesChanged(GroupKey group, List<MessageLoss> losses) implements OfGroup {
        public LossesChanged {
            losses = List.copyOf(losses);
        }
    }

    /** Sets {@link BrokerGroup#pause}. Of version 7. */
    record PauseChanged(GroupKey group, Optional<ElectionPause> pause) implements OfGroup {}

    /** Sets {@link ClusterMetadata#pause}. Of version 7. */
    record GlobalPauseChanged(Optional<ElectionPause> pause) implements MetadataRecord {}

    /** Gives the history a cause of the preceding record that only the leader can know. It changes no state. Of version 7. */
    record CauseNoted(GroupKey group, Cause cause) implements OfGroup {
        /** Names the cause. The names are stored. */
        public enum Cause {
            MASTER_LOST_ROLE,
            SLAVE_DOWN
        }
    }

    /** Sets {@link ClusterMetadata#lifecycleOf}, also of a group that is not registered. Of version 8. */
    record LifecycleChanged(GroupKey group, Lifecycle lifecycle) implements OfGroup {}

    /** Sets {@link BrokerGroup#minimum}. Of version 9. */
    record MinimumChanged(GroupKey group, int minimum) implements OfGroup {
        public MinimumChanged {
            if (minimum < 1) {
                throw new IllegalArgumentException("a minimum of " + minimum + " replicas");
            }
        }
    }

    /** Sets {@link ClusterMetadata#admissionsSinceWallMs}. Of version 9, and the first of the three records about admissions. */
    record AdmissionsBegan(long wallMs) implements MetadataRecord {}

    /** Sets {@link BrokerGroup#admission}. */
    record AdmissionChanged(GroupKey group, Admission admission) implements OfGroup {}

    /** Sets {@link Replica#binding}. */
    record ReplicaBound(GroupKey group, BrokerId id, Binding binding) implements OfGroup {}

    /** Adds an entry to {@link ClusterMetadata#drainedServers}, or removes it. Of version 9. */
    record ServerDrained(Server server, boolean drained, String machine) implements MetadataRecord {}

    /** Replaces the scope's entry in {@link ClusterMetadata#settings}. Of version 9. */
    record SettingsChanged(SettingsScope scope, CentralSettings settings) implements MetadataRecord {}

    /** Removes replicas. Earlier records took the role of master from them, and removed them from the SyncStateSet. */
    record ReplicasRemoved(GroupKey group, SortedSet<BrokerId> ids) implements OfGroup {
        public ReplicasRemoved {
            Objects.requireNonNull(group, "group");
            ids = Collections.unmodifiableSortedSet(new TreeSet<>(ids));
        }
    }

    /** Removes a group, and keeps the numbers that must never go back. */
    record GroupRemoved(GroupKey group, Tombstone tombstone) implements OfGroup {
        public GroupRemoved {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(tombstone, "tombstone");
        }
    }
}
