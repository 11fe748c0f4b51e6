package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.replicas.ReplicaRelease;
import io.mqcontroller.mqctl.node.ClusterStatus.Node;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.AgentVersion;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.FeatureUse;
import io.mqcontroller.proto.controller.FeaturesReply;
import io.mqcontroller.proto.controller.FeaturesRequest;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Command;

/** {@code mqctl features}: versions in use, and what waits for an upgrade. */
@Command(
        name = "features",
        description = {
            "Shows the versions of the controllers, agents and brokers, and the features that wait for a"
                    + " controller upgrade.",
            "A feature is enabled only when all controllers support it."
        })
public final class FeaturesCommand extends SessionCommand {
    private final SortedMap<String, FeatureUse> features = new TreeMap<>();
    private final SortedMap<String, SortedSet<String>> waitsFor = new TreeMap<>();
    private final SortedMap<String, AgentVersion> agents = new TreeMap<>();

    @Override
    public Integer call() throws CallException {
        Controllers controllers = session().controllers();
        ClusterStatus cluster = ClusterStatus.ask(controllers);
        List<Endpoint> answering = cluster.nodes().stream()
                .filter(node -> node.said().isPresent() && node.through().isEmpty())
                .map(Node::endpoint)
                .toList();
        if (answering.isEmpty()) {
            throw new CallException(ExitCode.UNAVAILABLE, cluster.whyUnreached());
        }
        boolean told = false;
        for (Answer answer : controllers.askEach(
                answering,
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder().setFeatures(FeaturesRequest.getDefaultInstance())))) {
            if (Controllers.isOk(answer)) {
                takeIn(answer.frame().getOperator().getFeatures());
                told = true;
            }
        }
        Report report = report(cluster);
        if (!told) {
            report.line("No controller has reported its features; see \"mqctl status\".", Tone.WARNING);
        }
        addReleases(report, releases(report, controllers, cluster));
        session().print(report);
        return ExitCode.OK.number();
    }

    /** Only the leader knows the releases. The rest of the report does not need a leader, so it is printed in any case. */
    private static List<ReplicaRelease> releases(Report report, Controllers controllers, ClusterStatus cluster) {
        String failure = "the controllers have no leader";
        if (cluster.leads()) {
            try {
                return ReplicaRelease.ofAll(controllers);
            } catch (CallException e) {
                failure = e.getMessage();
            }
        }
        report.line("The brokers' RocketMQ versions are not known: " + failure, Tone.WARNING);
        return List.of();
    }

    private static void addReleases(Report report, List<ReplicaRelease> releases) {
        Table table = new Table("GROUP", "ID", "ROCKETMQ", "ADDRESS");
        List<Object> fields = new ArrayList<>();
        for (ReplicaRelease release : releases) {
            boolean known = !release.version().isEmpty();
            boolean warns = !release.warning().isEmpty();
            table.row(
                    release.group().getCluster() + "/" + release.group().getBrokerName(),
                    release.brokerId(),
                    warns ? Cell.of(release.version(), Tone.WARNING) : known ? release.version() : "unknown",
                    release.address());
            fields.add(Report.object(
                    "cluster",
                    release.group().getCluster(),
                    "group",
                    release.group().getBrokerName(),
                    "brokerId",
                    release.brokerId(),
                    "address",
                    release.address(),
                    "version",
                    known ? release.version() : null,
                    "warning",
                    warns ? release.warning() : null));
        }
        report.field("replicas", fields);
        if (!releases.isEmpty()) {
            report.table(table);
        }
        ReplicaRelease.warnings(releases).forEach(warning -> report.line(warning, Tone.WARNING));
    }

    /** Agents are connected to all controllers, mostly; who sees most of a version knows best. */
    private void takeIn(FeaturesReply reply) {
        for (FeatureUse use : reply.getFeaturesList()) {
            features.put(use.getCode(), use);
            waitsFor.computeIfAbsent(use.getCode(), code -> new TreeSet<>()).addAll(use.getWaitsForList());
        }
        for (AgentVersion version : reply.getAgentsList()) {
            agents.merge(
                    version.getVersion(), version, (one, other) -> one.getAgents() < other.getAgents() ? other : one);
        }
    }

    private Report report(ClusterStatus cluster) {
        Table versions = new Table("WHO", "VERSION", "WHERE");
        List<Object> controllers = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            String version =
                    node.said().map(NodeStatusReply::getSoftwareVersion).orElse(null);
            versions.row(
                    "controller " + (node.id().isEmpty() ? node.name() : node.id()),
                    version == null ? Cell.of("does not respond", Tone.BAD) : version,
                    node.endpoint());
            controllers.add(Report.object(
                    "id",
                    node.said().map(NodeStatusReply::getNodeId).orElse(node.id()),
                    "address",
                    node.endpoint().toString(),
                    "version",
                    version));
        }
        List<Object> agentFields = new ArrayList<>();
        for (AgentVersion version : agents.values()) {
            versions.row(
                    Plural.count(version.getAgents(), "agent"),
                    version.getVersion(),
                    shortened(version.getWhereList()));
            agentFields.add(Report.object(
                    "version",
                    version.getVersion(),
                    "agents",
                    version.getAgents(),
                    "where",
                    List.copyOf(version.getWhereList())));
        }
        Table uses = new Table("FEATURE", "STATE", "WHAT IT IS");
        List<Object> fields = new ArrayList<>();
        for (Map.Entry<String, FeatureUse> use : features.entrySet()) {
            String code = use.getKey().toLowerCase(Locale.ROOT).replace('_', '-');
            SortedSet<String> older = waitsFor.get(use.getKey());
            uses.row(
                    code,
                    older.isEmpty()
                            ? Cell.of("in use", Tone.GOOD)
                            : Cell.of("waits for an upgrade of " + String.join(", ", older), Tone.WARNING),
                    use.getValue().getMeaning());
            fields.add(Report.object(
                    "feature",
                    code,
                    "inUse",
                    older.isEmpty(),
                    "waitsFor",
                    List.copyOf(older),
                    "meaning",
                    use.getValue().getMeaning()));
        }
        return new Report("Features")
                .field("controllers", controllers)
                .field("agents", agentFields)
                .field("features", fields)
                .table(versions)
                .table(uses);
    }

    private static String shortened(List<String> where) {
        return where.size() <= 3
                ? String.join(", ", where)
                : String.join(", ", where.subList(0, 2)) + " and " + (where.size() - 2) + " more";
    }
}
