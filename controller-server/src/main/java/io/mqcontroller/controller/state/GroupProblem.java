package io.mqcontroller.controller.state;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Holds the table of a group's problems, {@link Reason}, and the types of its columns. */
public final class GroupProblem {

    private GroupProblem() {}

    /** Counts the replicas that store a write, and those that the master's {@code minInSyncReplicas} requires. */
    public record Copies(int inSync, int required) {
        public String text() {
            return inSync + " of " + required + " required replicas in sync";
        }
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

    /** The state of a group in {@code mqctl}. Its name is a value of the JSON. */
    public enum State {
        /** It accepts writes, and nothing speaks against a replica. */
        OK,
        /** It accepts writes, but a replica is missing, dead, unfit, corrupt, copied or not in the SyncStateSet. */
        DEGRADED,
        /** It waits for its first election. */
        NEW,
        /** It has no master that is alive and accepts writes. */
        NO_MASTER,
        /** The controller does not lead, so it knows no liveness. */
        UNKNOWN;

        private final String code = name().toLowerCase(Locale.ROOT);

        /** The value of {@code GroupStatus.state}. */
        public String code() {
            return code;
        }
    }

    /** What a problem means for {@code mqctl group check}, and for the rolls and rebuilds that wait for a sound group. */
    public enum Check {
        /** They examine each replica, with their own limits for heartbeats and lag. */
        BY_REPLICAS,
        /** The check exits with 1. A roll or a rebuild continues, because it may be the remedy or the intended cause. */
        FAILS,
        /** The check exits with 1, and a roll or a rebuild waits. */
        BLOCKS
    }

    /** What a problem does to the users of a group; the worst first, because {@code mqctl health} sees only the worst of all groups. */
    public enum Effect {
        NO_WRITES(Severity.CRITICAL),
        FAILING_SENDS(Severity.CRITICAL),
        FAILING_DELIVERIES(Severity.CRITICAL),
        /** Unlike the other losses, it continues until an operator acts. */
        DELETED_MESSAGES(Severity.CRITICAL),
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

        /** Returns empty for a code that only a newer leader knows. */
        public static Optional<Effect> of(String code) {
            return Arrays.stream(values())
                    .filter(effect -> effect.name().equals(code))
                    .findFirst();
        }

        /** Whether {@code mqctl health}, which asks whether groups serve their clients now, exits with 1. */
        public boolean failsHealth() {
            return compareTo(DELETED_MESSAGES) <= 0;
        }

        public Severity severity() {
            return severity;
        }
    }

    /**
     * Lists all problems, the worst first, with what each means for every tool. Tools look a problem up here, and do not classify it
     * themselves. Its name is a code that users rely on. {@code ProblemTableTest} compares the table with the alerts and the docs.
     */
    public enum Reason {
        /** It had a master; none is alive, and no replica can be elected. */
        NO_MASTER(Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.BLOCKS, "BrokerGroupWithoutMaster"),
        /** Its master is gone, and automatic elections are paused. */
        FAILOVER_PAUSED(Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.BLOCKS, "ElectionsPaused"),
        /** Its master is gone, and another replica is about to be elected. */
        ELECTION_WAITS(
                Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.BLOCKS, "BrokerGroupWithoutMaster"),
        /** Its recorded master is alive, but does not report that it accepts writes under the recorded epoch. */
        MASTER_NOT_CONFIRMED(
                Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.BLOCKS, "MasterNotConfirmed"),
        /** Its master rejects sends, because its disk is full or has failed, and no replica is fit to replace it. */
        STORE_REJECTS_WRITES(
                Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.BLOCKS, "BrokerStoreRejectsWrites"),

        /** Its master rejects sends, because fewer replicas than {@code minInSyncReplicas} are in sync. */
        TOO_FEW_IN_SYNC(
                Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.BLOCKS, "TooFewInSyncReplicas"),
        /** The {@code brokerPermission} of its master forbids writes. */
        MASTER_READ_ONLY(Effect.NO_WRITES, State.NO_MASTER, GroupCondition.REJECTS, Check.FAILS, "SendsFail"),
        /** Most valid sends have failed for several seconds, whatever the cause. */
        SENDS_FAIL(Effect.FAILING_SENDS, State.DEGRADED, GroupCondition.FAILING, Check.FAILS, "SendsFail"),
        /** No name server gives producers a writable route to its master, or the master's address cannot be used. */
        NO_ROUTE(Effect.FAILING_SENDS, State.DEGRADED, GroupCondition.FAILING, Check.FAILS, "SendsFail"),
        /** Its master rejects most valid pulls and pops, or its {@code brokerPermission} forbids them. */
        PULLS_FAIL(Effect.FAILING_DELIVERIES, State.DEGRADED, GroupCondition.STUCK, Check.FAILS, "DeliveriesFail"),
        /** Its master has not delivered a timed, delayed or popped message, or checked a transaction, long after that was due. */
        DELIVERIES_OVERDUE(
                Effect.FAILING_DELIVERIES, State.DEGRADED, GroupCondition.STUCK, Check.FAILS, "DeliveriesFail"),
        /** A replica has recently deleted messages that a consumer group had not read. */
        MESSAGES_DELETED(Effect.DELETED_MESSAGES, State.OK, GroupCondition.LOST, Check.BY_REPLICAS, "MessagesLost"),
        /** It has an open loss of messages that may have been acknowledged. */
        MESSAGES_LOST(Effect.LOST_MESSAGES, State.OK, GroupCondition.LOST, Check.BY_REPLICAS, "MessagesLost"),
        /** A replica has recently given up pending messages that were acknowledged. */
        MESSAGES_DROPPED(Effect.DROPPED_MESSAGES, State.OK, GroupCondition.LOST, Check.BY_REPLICAS, "MessagesLost"),
        /** It has never had a master. */
        FIRST_ELECTION_WAITS(
                Effect.NO_FIRST_MASTER, State.NEW, GroupCondition.FRESH, Check.BLOCKS, "BrokerGroupWithoutMaster"),
        /** The log of a replica holds damaged data. */
        LOG_DAMAGED(Effect.DAMAGED_LOG, State.DEGRADED, GroupCondition.DAMAGED, Check.BY_REPLICAS, "LogDamaged"),
        /** The disk of a replica is close to the limit at which its store rejects sends. */
        DISK_NEARLY_FULL(
                Effect.LOW_DISK_SPACE, State.OK, GroupCondition.RISK, Check.BY_REPLICAS, "BrokerDiskNearlyFull"),

        /** Besides the master no replica is alive, fit and in the SyncStateSet. */
        NO_OTHER_IN_SYNC(
                Effect.NO_SUCCESSOR, State.DEGRADED, GroupCondition.RISK, Check.BY_REPLICAS, "SyncStateSetOfOne"),
        /** A second broker runs with the identity of a replica, and is rejected. */
        IDENTITY_CONFLICT(
                Effect.DUPLICATE_IDENTITY,
                State.DEGRADED,
                GroupCondition.DEGRADED,
                Check.BY_REPLICAS,
                "BrokerIdentityConflict"),
        /** An operator has paused its automatic elections. */
        ELECTIONS_PAUSED(Effect.NO_FAILOVER, State.OK, GroupCondition.PAUSED, Check.BY_REPLICAS, "ElectionsPaused"),
        /** It has a single replica. */
        ONE_REPLICA(Effect.NO_SUCCESSOR, State.OK, GroupCondition.SINGLE, Check.BY_REPLICAS, "SyncStateSetOfOne"),
        /** A slave could be elected, but would reject sends for its {@code minInSyncReplicas}. */
        TOO_FEW_AFTER_FAILOVER(
                Effect.NO_SUCCESSOR, State.DEGRADED, GroupCondition.RISK, Check.BY_REPLICAS, "TooFewInSyncReplicas"),
        /** A replica is dead, and others could take over. */
        REPLICA_DEAD(Effect.NOT_WHOLE, State.DEGRADED, GroupCondition.BEHIND, Check.BY_REPLICAS, "ReplicaDead"),
        /** A replica is alive and not in the SyncStateSet, and others could take over. */
        REPLICA_NOT_IN_SYNC(
                Effect.NOT_WHOLE, State.DEGRADED, GroupCondition.BEHIND, Check.BY_REPLICAS, "SyncStateSetOfOne"),
        /** A slave in the SyncStateSet is unfit or lacks unconsumed messages, and others could take over. */
        REPLICA_UNFIT(Effect.NOT_WHOLE, State.DEGRADED, GroupCondition.DEGRADED, Check.BY_REPLICAS, "SlaveUnfit"),
        /** An agent cannot use a name server or another replica, its disk is slow, or its clock differs. */
        CHECK_FAILED(Effect.FAILED_CHECK, State.DEGRADED, GroupCondition.DEGRADED, Check.BY_REPLICAS, "SendsFail");

        private final Effect effect;
        private final State state;
        private final GroupCondition condition;
        private final Check check;
        private final String runbook;

        Reason(Effect effect, State state, GroupCondition condition, Check check, String runbook) {
            this.effect = effect;
            this.state = state;
            this.condition = condition;
            this.check = check;
            this.runbook = runbook;
        }

        /** Returns empty for "", and for a code that only a newer leader knows. */
        public static Optional<Reason> of(String code) {
            return Arrays.stream(values())
                    .filter(reason -> reason.name().equals(code))
                    .findFirst();
        }

        /** Whether the reason describes the replicas, unlike a loss or a pause. */
        public boolean isOfReplicas() {
            return this != MESSAGES_DELETED
                    && this != MESSAGES_LOST
                    && this != MESSAGES_DROPPED
                    && this != ELECTIONS_PAUSED;
        }

        public Effect effect() {
            return effect;
        }

        public State state() {
            return state;
        }

        public GroupCondition condition() {
            return condition;
        }

        public Check check() {
            return check;
        }

        /** The page in {@code docs/runbooks} that says what to do, without the extension. Most are named after their alert. */
        public String runbook() {
            return runbook;
        }
    }
}
