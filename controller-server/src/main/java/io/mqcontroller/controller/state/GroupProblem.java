package io.mqcontroller.controller.state;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * What is wrong with a group, by the worst of its reasons.
 *
 * @param live liveness of its replicas when that was found; empty if that is not known
 * @param replicas that are at fault, if single ones are
 * @param sinceMs since when the group has had this effect, by the loop's clock
 * @param pause of this group or of all groups
 * @param hidden the worst problem of the replicas, if a loss or a pause takes precedence over it
 * @param detail what the agents have measured, or ""
 */
public record GroupProblem(
        BrokerGroup group,
        LivenessView live,
        Reason reason,
        List<BrokerId> replicas,
        long sinceMs,
        Optional<ElectionPause> pause,
        Optional<GroupProblem> hidden,
        Copies copies,
        String detail) {

    /** Counts the replicas that store a write, and those that the master's {@code minInSyncReplicas} requires. */
    public record Copies(int inSync, int required) {
        public static final Copies ONE = new Copies(1, 1);

        public String text() {
            return inSync + " of " + required + " required replicas in sync";
        }
    }

    public GroupProblem {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(live, "live");
        Objects.requireNonNull(reason, "reason");
        replicas = List.copyOf(replicas);
    }

    /** The same problem, with the liveness of the group's replicas. */
    public GroupProblem with(LivenessView known) {
        return new GroupProblem(group, known, reason, replicas, sinceMs, pause, hidden, copies, detail);
    }

    /** The worst problem apart from losses and pauses. */
    public Optional<GroupProblem> ofReplicas() {
        return reason.isOfReplicas() ? Optional.of(this) : hidden;
    }

    /** The reason of {@link #ofReplicas}. */
    public Optional<Reason> replicaReason() {
        return ofReplicas().map(GroupProblem::reason);
    }

    /** How soon an operator must look at a problem. */
    public enum Severity {
        /** At once. */
        CRITICAL,
        /** Today. */
        WARNING,
        /** When there is time. */
        INFO;

        /** As pages, tools and metrics show it. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What a problem does to the users of a group; the worst first. */
    public enum Effect {
        NO_WRITES(Severity.CRITICAL),
        FAILING_SENDS(Severity.CRITICAL),
        FAILING_DELIVERIES(Severity.CRITICAL),
        LOST_MESSAGES(Severity.CRITICAL),
        DROPPED_MESSAGES(Severity.CRITICAL),
        NO_FIRST_MASTER(Severity.WARNING),
        DAMAGED_LOG(Severity.WARNING),
        LOW_DISK_SPACE(Severity.WARNING),
        NO_SUCCESSOR(Severity.WARNING),
        DUPLICATE_IDENTITY(Severity.WARNING),
        NO_FAILOVER(Severity.WARNING),
        NOT_WHOLE(Severity.INFO),
        FAILED_CHECK(Severity.INFO);

        private final Severity severity;

        Effect(Severity severity) {
            this.severity = severity;
        }

        public Severity severity() {
            return severity;
        }
    }

    /** Reason of a problem; the worst first. Its name is a code that users rely on. */
    public enum Reason {
        /** It had a master; none is alive, and no replica can be elected. */
        NO_MASTER(Effect.NO_WRITES),
        /** Its master is gone, and automatic elections are paused. */
        FAILOVER_PAUSED(Effect.NO_WRITES),
        /** Its master is gone, and another replica is about to be elected. */
        ELECTION_WAITS(Effect.NO_WRITES),
        /** Its recorded master is alive, but does not report that it accepts writes under the recorded epoch. */
        MASTER_NOT_CONFIRMED(Effect.NO_WRITES),
        /** Its master rejects sends, because its disk is full or has failed, and no replica is fit to replace it. */
        STORE_REJECTS_WRITES(Effect.NO_WRITES),

        /** Its master rejects sends, because fewer replicas than {@code minInSyncReplicas} are in sync. */
        TOO_FEW_IN_SYNC(Effect.NO_WRITES),
        /** The {@code brokerPermission} of its master forbids writes. */
        MASTER_READ_ONLY(Effect.NO_WRITES),
        /** Most valid sends have failed for several seconds, whatever the cause. */
        SENDS_FAIL(Effect.FAILING_SENDS),
        /** No name server gives producers a writable route to its master, or the master's address cannot be used. */
        NO_ROUTE(Effect.FAILING_SENDS),
        /** Its master rejects most valid pulls and pops, or its {@code brokerPermission} forbids them. */
        PULLS_FAIL(Effect.FAILING_DELIVERIES),
        /** Its master has not delivered a timed, delayed or popped message, or checked a transaction, long after that was due. */
        DELIVERIES_OVERDUE(Effect.FAILING_DELIVERIES),
        /** It has an open loss of messages that may have been acknowledged. */
        MESSAGES_LOST(Effect.LOST_MESSAGES),
        /** A replica has recently given up pending messages that were acknowledged. */
        MESSAGES_DROPPED(Effect.DROPPED_MESSAGES),
        /** It has never had a master. */
        FIRST_ELECTION_WAITS(Effect.NO_FIRST_MASTER),
        /** The log of a replica holds damaged data. */
        LOG_DAMAGED(Effect.DAMAGED_LOG),
        /** The disk of a replica is close to the limit at which its store rejects sends. */
        DISK_NEARLY_FULL(Effect.LOW_DISK_SPACE),

        /** Besides the master no replica is alive, fit and in the SyncStateSet. */
        NO_OTHER_IN_SYNC(Effect.NO_SUCCESSOR),
        /** A second broker runs with the identity of a replica, and is rejected. */
        IDENTITY_CONFLICT(Effect.DUPLICATE_IDENTITY),
        /** An operator has paused its automatic elections. */
        ELECTIONS_PAUSED(Effect.NO_FAILOVER),
        /** It has a single replica. */
        ONE_REPLICA(Effect.NO_SUCCESSOR),
        /** A slave could be elected, but would reject sends for its {@code minInSyncReplicas}. */
        TOO_FEW_AFTER_FAILOVER(Effect.NO_SUCCESSOR),
        /** A replica is dead, and others could take over. */
        REPLICA_DEAD(Effect.NOT_WHOLE),
        /** A replica is alive and not in the SyncStateSet, and others could take over. */
        REPLICA_NOT_IN_SYNC(Effect.NOT_WHOLE),
        /** A slave in the SyncStateSet is unfit or lacks unconsumed messages, and others could take over. */
        REPLICA_UNFIT(Effect.NOT_WHOLE),
        /** An agent cannot use a name server or another replica, its disk is slow, or its clock differs. */
        CHECK_FAILED(Effect.FAILED_CHECK);

        private final Effect effect;

        Reason(Effect effect) {
            this.effect = effect;
        }

        /** Whether the reason describes the replicas, unlike a loss or a pause. */
        public boolean isOfReplicas() {
            return this != MESSAGES_LOST && this != MESSAGES_DROPPED && this != ELECTIONS_PAUSED;
        }

        public Effect effect() {
            return effect;
        }
    }
}
