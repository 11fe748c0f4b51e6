package io.mqcontroller.agent.core;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** An answer of a controller. */
public sealed interface ControllerAnswer {
    record BrokerIdOffered(long brokerId) implements ControllerAnswer {}

    /** The id that the broker applied for is its own now. */
    record BrokerIdTaken() implements ControllerAnswer {}

    record Group(GroupView group) implements ControllerAnswer {
        public Group {
            Objects.requireNonNull(group, "group");
        }
    }

    /**
     * The answer to a heartbeat.
     *
     * @param leaseMs counted from when the heartbeat was sent; 0: no lease
     * @param ackRule the rule that the leader counts on
     * @param handOver the sender, as master, is to hand over
     * @param hasFormerMembers only with a lease: replicas outside the SyncStateSet are still electable
     * @param groupMinimum the {@code minInSyncReplicas} of a broker that has no value of its own; 0: the leader does not decide it
     * @param controllers the committed voters; empty: the leader has not named them over this connection
     */
    record Heartbeat(
            GroupView group,
            long leaseMs,
            AckRule ackRule,
            Optional<HandOverOrder> handOver,
            boolean hasFormerMembers,
            int groupMinimum,
            Optional<Members> controllers)
            implements ControllerAnswer {
        public Heartbeat(GroupView group, long leaseMs, AckRule ackRule, Optional<HandOverOrder> handOver) {
            this(group, leaseMs, ackRule, handOver, false, 1);
        }

        public Heartbeat(
                GroupView group,
                long leaseMs,
                AckRule ackRule,
                Optional<HandOverOrder> handOver,
                boolean hasFormerMembers,
                int groupMinimum) {
            this(group, leaseMs, ackRule, handOver, hasFormerMembers, groupMinimum, Optional.empty());
        }

        public Heartbeat with(Optional<Members> named) {
            return new Heartbeat(group, leaseMs, ackRule, handOver, hasFormerMembers, groupMinimum, named);
        }

        public Heartbeat {
            Objects.requireNonNull(group, "group");
            Objects.requireNonNull(ackRule, "ackRule");
            Objects.requireNonNull(handOver, "handOver");
        }
    }

    /** The name of the controllers' cluster, and the addresses of its voters. */
    record Members(String cluster, List<String> addresses) implements ControllerAnswer {
        public Members {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * The controller did not do what was asked.
     *
     * @param leaderAddress with {@link Reason#NOT_LEADER}: address of the leader; empty: not known
     */
    record NotDone(Reason reason, String message, String leaderAddress) implements ControllerAnswer {
        public NotDone {
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(message, "message");
            Objects.requireNonNull(leaderAddress, "leaderAddress");
        }
    }

    /** The names of {@code StatusCode}. */
    enum Reason {
        NOT_LEADER,
        /** The request may have taken effect. */
        UNKNOWN_OUTCOME,
        UNSUPPORTED,
        BAD_REQUEST,
        UNKNOWN_GROUP,
        UNKNOWN_REPLICA,
        BROKER_ID_TAKEN,
        NOT_THE_MASTER,
        STALE_MASTER_EPOCH,
        STALE_SYNC_STATE_SET_EPOCH,
        REPLICA_NOT_ALIVE,
        BAD_SYNC_STATE_SET,
        NO_ELIGIBLE_REPLICA,
        OVERLOADED,
        NO_PERMISSION,
        /** Any other reason. */
        OTHER
    }
}
