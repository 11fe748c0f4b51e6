package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.CompareLogsRequest;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Orders slaves to compare their logs with their master's, waits for the results, and renders them. */
public final class LogCheck {

    private static final long NOTABLE_BYTES = 1L << 30;

    private final Session session;
    private final Controllers controllers;
    private final String name;

    public LogCheck(Session session, String name) throws CallException {
        this.session = session;
        this.name = name;
        controllers = session.controllers();
    }

    /**
     * @param id 0: all slaves that can
     * @param newestBytes from the end backwards; 0: the whole log
     * @return the group afterwards
     */
    public GroupStatus run(long id, long newestBytes, Duration atMost) throws CallException {
        Map<Long, Long> orders = new TreeMap<>();
        GroupStatus group = Groups.named(controllers, name);
        controllers
                .askLeader(
                        true,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder()
                                        .setCompareLogs(CompareLogsRequest.newBuilder()
                                                .setGroup(group.getGroup())
                                                .setBrokerId(id)
                                                .setNewestBytes(newestBytes))))
                .getOperator()
                .getCompareLogs()
                .getOrdersList()
                .forEach(order -> orders.put(order.getBrokerId(), order.getOrder()));
        if (orders.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "cannot compare commit logs: "
                            + (id == 0 ? name + " has no" : "replica " + id + " of " + name + " is not a")
                            + " live slave with the agent; \"mqctl group describe " + name
                            + "\" shows where each commit log ends");
        }
        session.waiting()
                .until(
                        Waiting.patiently(() -> progress(Groups.named(controllers, name), orders)),
                        atMost,
                        "the comparison continues; \"mqctl group describe " + name
                                + "\" reports any corruption that it finds");
        return Groups.named(controllers, name);
    }

    /** How far those are that are not done; empty: all are. */
    private static Optional<String> progress(GroupStatus group, Map<Long, Long> orders) throws CallException {
        List<String> left = new ArrayList<>();
        for (ReplicaStatus replica : group.getReplicasList()) {
            LogComparison log = replica.getLogComparison();
            Long order = orders.get(replica.getBrokerId());
            if (order == null || log.getOrder() >= order) {
                continue;
            }
            if (!replica.getAlive() || group.getMaster() == replica.getBrokerId()) {
                throw new CallException(
                        ExitCode.FAILED,
                        "replica " + replica.getBrokerId() + " is " + (replica.getAlive() ? "master" : "not alive")
                                + " now, so the comparison stopped; retry when it is a live slave");
            }
            left.add("replica " + replica.getBrokerId() + ": " + Units.bytes(log.getComparedBytes()) + " of "
                    + Units.bytes(log.getTotalBytes()));
        }
        return left.isEmpty() ? Optional.empty() : Optional.of("compared: " + String.join(", ", left));
    }

    /** Says how much of a slave's log is compared, if a large part is not. */
    static Optional<String> coverage(ReplicaStatus replica) {
        LogComparison log = replica.getLogComparison();
        return log.getState() == LogState.LOG_COMPARED && log.getTotalBytes() - log.getComparedBytes() >= NOTABLE_BYTES
                ? Optional.of("replica " + replica.getBrokerId() + " has scanned "
                        + Units.bytes(log.getComparedBytes()) + " of its " + Units.bytes(log.getTotalBytes())
                        + " of commit log for disk errors in this pass")
                : Optional.empty();
    }

    public static boolean isDamaged(ReplicaStatus replica) {
        return replica.getLogComparison().getState() == LogState.LOG_DAMAGED;
    }

    /** Those of one group, or one of them. */
    public static Report report(GroupStatus group, List<ReplicaStatus> replicas) {
        Table table = new Table("ID", "LOG", "DIFFERENCES", "REPAIRED", "WHOLE LOG COMPARED", "DAMAGE");
        for (ReplicaStatus replica : replicas) {
            LogComparison log = replica.getLogComparison();
            boolean told = replica.hasLogComparison();
            table.row(
                    replica.getBrokerId(),
                    stateOf(group, replica),
                    told ? log.getDifferences() : Table.NOTHING,
                    told ? Cell.bytes(log.getRepairedBytes()) : Table.NOTHING,
                    log.hasWholePassMsAgo() ? Units.duration(log.getWholePassMsAgo()) + " ago" : Table.NOTHING,
                    log.getDamage().isEmpty() ? Table.NOTHING : log.getDamage());
        }
        return new Report("Logs")
                .field("group", Groups.name(group.getGroup()))
                .field(
                        "replicas",
                        replicas.stream().map(replica -> fields(group, replica)).collect(Collectors.toList()))
                .table(table);
    }

    private static Cell stateOf(GroupStatus group, ReplicaStatus replica) {
        if (isDamaged(replica)) {
            return Cell.of("damaged", Tone.BAD);
        } else if (replica.getBrokerId() == group.getMaster()) {
            return Cell.of("master's");
        }
        return replica.getLogComparison().getState() == LogState.LOG_COMPARED
                ? new Cell("matches the master", "as the master's", Tone.GOOD)
                : Cell.of("not compared: only its end offset is known", Tone.WARNING);
    }

    /** For programs. */
    private static Object fields(GroupStatus group, ReplicaStatus replica) {
        LogComparison log = replica.getLogComparison();
        return Report.object(
                "id",
                replica.getBrokerId(),
                "master",
                replica.getBrokerId() == group.getMaster(),
                "compared",
                log.getState() == LogState.LOG_COMPARED,
                "damaged",
                isDamaged(replica),
                "differences",
                log.getDifferences(),
                "repairedBytes",
                log.getRepairedBytes(),
                "wholeLogComparedMsAgo",
                log.hasWholePassMsAgo() ? log.getWholePassMsAgo() : null,
                "damage",
                log.getDamage().isEmpty() ? null : log.getDamage());
    }
}
