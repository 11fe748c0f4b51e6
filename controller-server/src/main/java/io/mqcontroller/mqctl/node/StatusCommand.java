package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupOverview;
import io.mqcontroller.mqctl.node.ClusterStatus.Node;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Pauses;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.FailedCheck;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.WaitingHost;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.json.JsonView;
import io.mqcontroller.wire.json.ProblemJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code mqctl status}: shows the controllers in one table, and the groups in another. */
@Command(
        name = "status",
        description =
                "Shows the most severe problem, the health of each controller, and the master and slaves of each group.")
public final class StatusCommand extends SessionCommand {

    private static final JsonView<FailedCheck> CHECK =
            JsonView.of(FailedCheck.getDefaultInstance()).rename("name", "check");

    private static final JsonView<NodeStatusReply> NODE = JsonView.of(NodeStatusReply.getDefaultInstance())
            .rename("nodeId", "id")
            .rename("softwareVersion", "version")
            .rename("ownPart", "part")
            .nullUnless(node -> node.getRole() == NodeRole.LEADER, "ready")
            .nullIfEmpty("leader")
            .set("failedChecks", node -> CHECK.fields(node.getFailedChecksList()))
            .set("healthy", node -> node.getFailedChecksCount() == 0)
            .set("answers", node -> true)
            .omit("controllerCluster", "problems", "wallMs", "pause", "waiting", "fsyncP99Ms", "maxOpenFiles");

    private static final int MAX_WAITING_LINES = 10;

    @Override
    public Integer call() throws CallException {
        Controllers controllers = session().controllers();
        ClusterStatus cluster = ClusterStatus.ask(controllers);
        GroupOverview groups = session().isForPeople() && cluster.leads()
                ? GroupOverview.ask(
                        controllers,
                        cluster.problems().map(GroupProblems::getWorstList).orElse(List.of()))
                : GroupOverview.NONE;
        Report report = report(cluster, groups.incidents());
        groups.addTableTo(report);
        session().print(report);
        return (cluster.leads() ? ExitCode.OK : ExitCode.UNAVAILABLE).number();
    }

    public static Report report(ClusterStatus cluster) {
        return report(cluster, List.of());
    }

    private static Report report(ClusterStatus cluster, List<Cell> incidents) {
        Table table = new Table(
                        "ID", "ADDRESS", "VERSION", "ROLE", "TERM", "APPLIED", "LAG", "STORE", "UPTIME", "HEALTH")
                .dropIfNarrow("STORE", "APPLIED", "TERM", "VERSION", "UPTIME");
        List<Object> nodes = new ArrayList<>();
        Report report = new Report("Status");
        addProblems(report, cluster);
        incidents.forEach(report::line);
        addWaiting(report, waitingIn(cluster));
        for (Node node : cluster.nodes()) {
            if (node.said().isPresent()) {
                long lag = Math.max(0, cluster.commitIndex() - node.said().get().getAppliedIndex());
                add(table, node, node.said().get(), lag);
                Map<String, Object> fields =
                        fields(node.endpoint().toString(), node.said().get(), lag);
                fields.put("through", node.through().isEmpty() ? null : node.through());
                nodes.add(fields);
            } else {
                table.row(
                        node.id().isEmpty() ? "-" : Cell.of(node.id(), Tone.BAD),
                        node.endpoint(),
                        "-",
                        "-",
                        "-",
                        "-",
                        "-",
                        "-",
                        "-",
                        new Cell(
                                cluster.rejected() ? "rejected" : "no response",
                                (cluster.rejected() ? "" : "no response: ") + node.failure(),
                                Tone.BAD));
                nodes.add(Report.object(
                        "id",
                        node.id().isEmpty() ? null : node.id(),
                        "address",
                        node.endpoint().toString(),
                        "answers",
                        false,
                        "error",
                        node.failure()));
            }
        }
        report.field(
                        "cluster",
                        cluster.nodes().stream()
                                .flatMap(node -> node.said().stream())
                                .map(NodeStatusReply::getControllerCluster)
                                .findFirst()
                                .orElse(null))
                .field(
                        "leader",
                        cluster.leader().map(NodeStatusReply::getNodeId).orElse(null))
                .field("health", cluster.health().name().toLowerCase(Locale.ROOT))
                .field("controllers", nodes)
                .field(
                        "problems",
                        cluster.problems().map(ProblemJson.SUMMARY::fields).orElse(null))
                .field("pause", cluster.pause().map(ProblemJson.PAUSE::fields).orElse(null))
                .field("waiting", ProblemJson.WAITING.fields(waitingIn(cluster)));
        report.table(table);
        explainHealth(report, cluster);
        return report;
    }

    /** Keeps the table narrow: its last column has only a few words. Controllers that fail in the same way share a line. */
    private static void explainHealth(Report report, ClusterStatus cluster) {
        Map<String, List<String>> namesByFailure = new LinkedHashMap<>();
        for (Node node : cluster.nodes()) {
            node.said()
                    .map(StatusCommand::failures)
                    .orElse(List.of(node.failure()))
                    .forEach(failure -> namesByFailure
                            .computeIfAbsent(failure, first -> new ArrayList<>())
                            .add(node.name()));
        }
        namesByFailure.forEach((failure, names) -> report.line(String.join(", ", names) + ": " + failure));
    }

    private static List<WaitingHost> waitingIn(ClusterStatus cluster) {
        return cluster.leader().map(NodeStatusReply::getWaitingList).orElse(List.of());
    }

    private static void addWaiting(Report report, List<WaitingHost> waiting) {
        for (WaitingHost one : waiting.subList(0, Math.min(waiting.size(), MAX_WAITING_LINES))) {
            report.line(
                    "Host " + one.getHost() + " waits for admission to " + Groups.name(one.getGroup()) + " as "
                            + (one.getBrokerId() == 0 ? "a new replica" : "replica " + one.getBrokerId())
                            + ", since " + Problems.since(one.getSinceWallMs()),
                    Tone.WARNING);
            report.line("If it is yours: " + one.getCommand());
        }
        if (waiting.size() > MAX_WAITING_LINES) {
            report.line("All " + waiting.size() + " hosts that wait: mqctl status -o json");
        }
    }

    /** What an operator must know first. */
    private static void addProblems(Report report, ClusterStatus cluster) {
        if (!cluster.isReached() && cluster.rejected()) {
            report.line("Rejected: " + cluster.whyUnreached(), Tone.BAD);
        } else if (!cluster.isReached()) {
            report.line("No controller responds. Check the address, and that the controllers are running.", Tone.BAD);
        } else if (cluster.leader().isEmpty()) {
            report.line(
                    "The controllers have no leader: brokers keep their roles, but failover is unavailable until a"
                            + " majority of the controllers is up.",
                    Tone.BAD);
        }
        if (cluster.isReached()) {
            cluster.nodes().stream()
                    .filter(node -> node.said().isEmpty())
                    .forEach(node -> report.line("Controller " + node.name() + " does not respond", Tone.BAD));
            cluster.nodes().stream()
                    .filter(node -> !node.through().isEmpty())
                    .forEach(node -> report.line(
                            "Controller " + node.name() + " is reachable from " + node.through()
                                    + ", but not from this machine",
                            Tone.WARNING));
        }
        cluster.problems().ifPresent(problems -> {
            report.line(cluster.whyNoGroupServes()
                    .map(why -> Cell.of("No group is known to serve clients: " + why, Tone.WARNING))
                    .orElse(Problems.sentence(problems)));
            if (problems.getAffected() == 1) {
                report.line("What to do: " + problems.getWorst(0).getSteps(0).getCommand());
            } else if (problems.getWorstCount() > 1) {
                report.line("What to do: mqctl group list --troubled");
            }
        });
        cluster.pause().map(Pauses::line).ifPresent(report::line);
    }

    private static void add(Table table, Node reached, NodeStatusReply node, long lag) {
        String role = roleOf(node);
        table.row(
                node.getNodeId(),
                reached.endpoint(),
                node.getSoftwareVersion(),
                Cell.of(role, "leader".equals(role) ? Tone.STRONG : Tone.NONE),
                node.getTerm(),
                node.getAppliedIndex(),
                lag,
                Cell.bytes(node.getStoreBytes()),
                Cell.duration(node.getUptimeMs()),
                healthOf(reached, node));
    }

    private static Cell healthOf(Node reached, NodeStatusReply node) {
        if (reached.wasRemoved()) {
            return Cell.of("removed from the cluster: stop it", Tone.WARNING);
        } else if (node.getFailedChecksCount() > 0) {
            String names = node.getFailedChecksList().stream()
                    .map(FailedCheck::getName)
                    .collect(Collectors.joining(", "));
            return new Cell("fails " + names, String.join("; ", failures(node)), Tone.BAD);
        }
        return reached.through().isEmpty()
                ? Cell.of("ok", Tone.GOOD)
                : Cell.of("ok, reached through " + reached.through(), Tone.WARNING);
    }

    private static List<String> failures(NodeStatusReply node) {
        return node.getFailedChecksList().stream()
                .map(check -> check.getName() + ": " + check.getMessage())
                .toList();
    }

    /** Leader and follower among those who vote; else what it is instead. */
    private static String roleOf(NodeStatusReply node) {
        if (node.getOwnPart() != MemberPart.VOTER) {
            return node.getOwnPart().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        } else if (node.getRole() == NodeRole.LEADER && !node.getReady()) {
            return "new leader";
        }
        return node.getRole().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static Map<String, Object> fields(String address, NodeStatusReply node, long lag) {
        Map<String, Object> fields = NODE.fields(node);
        fields.put("address", address);
        fields.put("lagEntries", lag);
        return fields;
    }
}
