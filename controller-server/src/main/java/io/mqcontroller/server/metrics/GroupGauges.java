package io.mqcontroller.server.metrics;

import static io.mqcontroller.server.metrics.GroupGauge.Scope.AFFECTED;
import static io.mqcontroller.server.metrics.GroupGauge.Scope.AFFECTED_ON_ALL_CONTROLLERS;
import static io.mqcontroller.server.metrics.GroupGauge.Scope.ALL;
import static io.mqcontroller.server.metrics.GroupGauge.Scope.CHOSEN;
import static io.mqcontroller.server.metrics.GroupGauge.Series.REASON;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.HeldFiles;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.OverdueAges;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.server.metrics.GroupGauge.Scope;
import io.mqcontroller.server.metrics.GroupGauge.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/** Lists the gauges that have series for single groups. They only select and convert; a value that is not known has no series. */
@NullMarked
final class GroupGauges {
    /** The agents count their recent sends and pulls over this time. */
    private static final double RECENT_SECONDS = 10;

    /** A repaired corruption keeps its alert for this long, because its cause may remain. */
    private static final long DIFFERENCE_SHOWN_MS = Duration.ofHours(1).toMillis();

    static final List<GroupGauge> ALWAYS = List.of(
            new GroupGauge(
                    "mqcontroller_group_master",
                    CHOSEN,
                    "1 while the group's recorded master is alive, otherwise 0. The labels name it.",
                    (group, out) -> group.getReplicasList().stream()
                            .filter(replica -> replica.getBrokerId() == group.getMaster())
                            .forEach(master ->
                                    out.add(master, master.getAlive() ? 1 : 0, "address", master.getAddress()))),
            new GroupGauge(
                    "mqcontroller_group_in_sync_replicas",
                    CHOSEN,
                    "Live members of the group's SyncStateSet, including the master.",
                    (group, out) -> out.add((double) group.getReplicasList().stream()
                            .filter(replica -> isLiveMember(group, replica))
                            .count())),
            new GroupGauge(
                    "mqcontroller_group_problem",
                    AFFECTED,
                    "1 for a group's worst problem, and for a problem of its replicas that a loss or a pause would hide.",
                    GroupGauges::problems),
            new GroupGauge(
                    "mqcontroller_replica_problem",
                    AFFECTED,
                    "1 for a replica that has an identity conflict, or is in sync but unfit.",
                    GroupGauges::replicaProblems),
            new GroupGauge(
                    "mqcontroller_group_risk",
                    AFFECTED,
                    "1 for a condition that does no harm now, but may lose messages or prolong a failover.",
                    GroupGauges::risks),
            ofLosses(
                    "mqcontroller_message_losses",
                    "Open losses of messages that may have been acknowledged.",
                    group -> group.getLossesList().stream()
                            .filter(loss -> loss.getState().equals("OPEN"))
                            .count()),
            ofLosses(
                    "mqcontroller_lost_messages",
                    "Messages of open losses that an agent has counted and not yet resent. Each counts once.",
                    group -> group.getLost().getCountedMessages()),
            ofLosses(
                    "mqcontroller_lost_bytes",
                    "Size of the open losses; an estimate until an agent has counted them.",
                    group -> group.getLost().getBytes()),
            ofSuspectLogs(
                    "mqcontroller_log_differences",
                    "Ranges in which this replica's commit log differed from its master's. Removed an hour after the last one.",
                    LogComparison::getDifferences),
            ofSuspectLogs(
                    "mqcontroller_log_damaged",
                    "1 while this replica's commit log is corrupt, 0 after it is repaired.",
                    log -> log.getState() == LogState.LOG_DAMAGED ? 1 : 0),
            new GroupGauge(
                    "mqcontroller_group_send_rate",
                    CHOSEN,
                    "Sends per second over the last 10 s, by outcome.",
                    (group, out) -> rates(group, out, ReplicaHealth::getRecentSends)),
            new GroupGauge(
                    "mqcontroller_group_pull_rate",
                    CHOSEN,
                    "Pulls and pops per second over the last 10 s, by outcome.",
                    (group, out) -> rates(group, out, ReplicaHealth::getRecentPulls)),
            new GroupGauge(
                    "mqcontroller_group_overdue_seconds",
                    CHOSEN,
                    "For how long the master's oldest due message has been waiting, by kind.",
                    GroupGauges::overdue),
            new GroupGauge(
                    "mqcontroller_group_dropped_messages",
                    AFFECTED,
                    "Pending or unconsumed messages that brokers have given up. The series ends an hour after the last one.",
                    GroupGauges::dropped),
            new GroupGauge(
                    "mqcontroller_group_retention_hold_bytes",
                    AFFECTED,
                    "Expired commit log files that are kept for pending or unconsumed messages, on the replica that keeps the most.",
                    (group, out) ->
                            out.addIfPositive((double) largestHold(group).getBytes())),
            new GroupGauge(
                    "mqcontroller_group_retention_hold_until_seconds",
                    AFFECTED,
                    "Unix time at which the first of the held files is expected to be released.",
                    (group, out) -> out.addIfPositive(largestHold(group).getUntilWallMs() / 1_000.0)));

    /** Those of {@code metricsPerBroker}. */
    static final List<GroupGauge> PER_BROKER = List.of(
            ofSlaves(
                    "mqcontroller_slave_lag_seconds",
                    ALL,
                    "Time since this slave was last caught up with its master.",
                    (slave, out) -> {
                        if (slave.getLag().hasMs()) {
                            out.add(slave, slave.getLag().getMs() / 1_000.0);
                        }
                    }),
            ofSlaves(
                    "mqcontroller_slave_lag_bytes",
                    ALL,
                    "Bytes of the commit log that this slave lacks.",
                    (slave, out) -> {
                        if (slave.getLag().hasBytes()) {
                            out.add(slave, (double) slave.getLag().getBytes());
                        }
                    }),
            ofSlaves(
                    "mqcontroller_slave_connected",
                    ALL,
                    "1 if the master's agent reports this slave as connected, otherwise 0.",
                    (slave, out) -> {
                        LagSource source = slave.getLag().getSource();
                        if (source == LagSource.CONNECTED || source == LagSource.NOT_CONNECTED) {
                            out.add(slave, source == LagSource.CONNECTED ? 1 : 0);
                        }
                    }));

    private GroupGauges() {}

    /** The gauges with the names and units of the guides to RocketMQ's master/slave mode. */
    static List<GroupGauge> ofRocketMqGuides(Scope scope) {
        return List.of(
                ofSlaves(
                        "rocketmq_ha_time_diff",
                        scope,
                        "Milliseconds since this slave was last caught up with its master.",
                        (slave, out) -> {
                            if (slave.getLag().hasMs()) {
                                out.add(slave, (double) slave.getLag().getMs(), "role", "slave");
                            }
                        }),
                ofSlaves(
                        "rocketmq_ha_unsync_messages",
                        scope,
                        "Messages that this slave lacks, as counted by its master's agent.",
                        (slave, out) -> {
                            if (slave.getLag().hasMessages()) {
                                out.add(slave, (double) slave.getLag().getMessages(), "role", "slave");
                            }
                        }),
                ofSlaves(
                        "rocketmq_broker_status",
                        scope,
                        "Always 1. The status label is RUNNING, COPYING, OUT_OF_SYNC, DISCONNECTED or DEAD.",
                        (slave, out) -> out.add(slave, 1, "role", "slave", "status", slave.getState())));
    }

    private static GroupGauge ofSlaves(
            String name, Scope scope, String help, BiConsumer<ReplicaStatus, Series> select) {
        return new GroupGauge(name, scope, help, (group, out) -> {
            for (ReplicaStatus replica : group.getReplicasList()) {
                if (group.getEverElected() && replica.getBrokerId() != group.getMaster()) {
                    select.accept(replica, out);
                }
            }
        });
    }

    private static GroupGauge ofLosses(String name, String help, ToDoubleFunction<GroupStatus> value) {
        return new GroupGauge(name, AFFECTED_ON_ALL_CONTROLLERS, help, (group, out) -> {
            if (group.hasLost()) {
                out.add(value.applyAsDouble(group));
            }
        });
    }

    private static GroupGauge ofSuspectLogs(String name, String help, ToDoubleFunction<LogComparison> value) {
        return new GroupGauge(name, AFFECTED, help, (group, out) -> {
            for (ReplicaStatus replica : group.getReplicasList()) {
                LogComparison log = replica.getLogComparison();
                if (log.getState() == LogState.LOG_DAMAGED
                        || (log.hasDifferenceMsAgo() && log.getDifferenceMsAgo() < DIFFERENCE_SHOWN_MS)) {
                    out.add(replica, value.applyAsDouble(log));
                }
            }
        });
    }

    private static boolean isLiveMember(GroupStatus group, ReplicaStatus replica) {
        return replica.getAlive() && group.getSyncStateSetList().contains(replica.getBrokerId());
    }

    private static void problems(GroupStatus group, Series out) {
        GroupProblem worst = group.getProblem();
        GroupProblem hidden = group.getReplicaProblem();
        if (group.hasProblem()) {
            out.add(1, REASON, worst.getCode(), "severity", worst.getSeverity());
        }
        if (group.hasReplicaProblem() && !hidden.getCode().equals(worst.getCode())) {
            out.add(1, REASON, hidden.getCode(), "severity", hidden.getSeverity());
        }
    }

    private static void replicaProblems(GroupStatus group, Series out) {
        for (ReplicaStatus replica : group.getReplicasList()) {
            if (replica.getRejectedCopiesCount() > 0) {
                out.add(replica, 1, REASON, "IDENTITY_CONFLICT");
            }
            if (replica.getBrokerId() != group.getMaster()
                    && !replica.getCanTakeOver()
                    && isLiveMember(group, replica)) {
                out.add(replica, 1, REASON, "UNFIT");
            }
        }
    }

    /** Nearly every group has a risk that is only a note, and no alert would select it. */
    private static void risks(GroupStatus group, Series out) {
        List<String> exported = new ArrayList<>();
        for (Risk risk : group.getRisksList()) {
            if (!risk.getSeverity().equals("info") && !exported.contains(risk.getCode())) {
                exported.add(risk.getCode());
                out.add(1, REASON, risk.getCode());
            }
        }
    }

    /** Adds up the replicas' counts, each field of which is one outcome. An idle group has no series. */
    private static void rates(GroupStatus group, Series out, Function<ReplicaHealth, Message> countsOf) {
        List<Message> counts = group.getReplicasList().stream()
                .map(replica -> countsOf.apply(replica.getHealth()))
                .filter(some -> some.getSerializedSize() > 0)
                .toList();
        if (!counts.isEmpty()) {
            for (FieldDescriptor outcome :
                    counts.getFirst().getDescriptorForType().getFields()) {
                long sum = counts.stream()
                        .mapToLong(some -> (Long) some.getField(outcome))
                        .sum();
                out.add(sum / RECENT_SECONDS, "outcome", outcome.getName());
            }
        }
    }

    private static void overdue(GroupStatus group, Series out) {
        for (ReplicaStatus replica : group.getReplicasList()) {
            if (replica.getBrokerId() == group.getMaster() && replica.hasHealth()) {
                OverdueAges ages = replica.getHealth().getOverdue();
                out.add(ages.getTimedMs() / 1_000.0, "kind", "timed");
                out.add(ages.getDelayedMs() / 1_000.0, "kind", "delayed");
                out.add(ages.getPoppedMs() / 1_000.0, "kind", "popped");
                out.add(ages.getTransactionalMs() / 1_000.0, "kind", "transactional");
            }
        }
    }

    private static void dropped(GroupStatus group, Series out) {
        long dropped = 0;
        for (ReplicaStatus replica : group.getReplicasList()) {
            dropped += replica.getHealth().getDropped().getCount();
        }
        out.addIfPositive((double) dropped);
    }

    private static HeldFiles largestHold(GroupStatus group) {
        HeldFiles largest = HeldFiles.getDefaultInstance();
        for (ReplicaStatus replica : group.getReplicasList()) {
            HeldFiles held = replica.getHealth().getRetentionHold();
            largest = held.getBytes() > largest.getBytes() ? held : largest;
        }
        return largest;
    }
}
