package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.config.ConfigInForce;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.replicas.ReplicaRelease;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DiagnosticsRequest;
import io.mqcontroller.proto.controller.DiagnosticsText;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.SecurityReply;
import io.mqcontroller.proto.controller.SecurityRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mqctl doctor}: checks everything at once, and names the remedy of what is not well. */
@Command(
        name = "doctor",
        description = {
            "Checks controllers, groups, versions, clocks, configuration, certificates, disks and limits, and suggests a"
                    + " fix for each problem.",
            "Warns of unsafe, misspelt or differing settings, replicas on one host, missing authentication or TLS, risky clients,"
                    + " forgotten drains and flapping.",
            "Exit codes: 0 no problem was found, 1 action is needed."
        })
public final class DoctorCommand extends SessionCommand {
    private static final String METRICS = "metrics.txt";

    @Option(names = "--strict", description = "Treat warnings as problems.")
    private boolean strict;

    @Option(names = "--all", description = "List every finding, as the formats for scripts do.")
    private boolean listAll;

    @Mixin
    private AdminOptions admin = new AdminOptions();

    private final CertificateExpiries certificates = new CertificateExpiries();
    private final TlsModes tls = new TlsModes();
    private boolean brokersHaveCertificates;

    @Override
    public Integer call() throws CallException {
        Controllers controllers = session().controllers();
        ClusterStatus cluster = ClusterStatus.ask(controllers);
        if (cluster.nodes().stream().noneMatch(node -> node.said().isPresent())) {
            throw new CallException(ExitCode.UNAVAILABLE, cluster.whyUnreached());
        }
        List<Endpoint> answering = cluster.nodes().stream()
                .filter(node -> node.said().isPresent())
                .map(ClusterStatus.Node::endpoint)
                .toList();
        Map<Endpoint, String> ids = new TreeMap<>((one, other) -> one.toString().compareTo(other.toString()));
        cluster.nodes().forEach(node -> ids.put(node.endpoint(), node.name()));
        Map<String, MetricsText> metrics = metrics(controllers, answering, ids);
        Map<String, Map<String, String>> configurations = configurations(controllers, answering, ids);
        Diagnosis diagnosis = new Diagnosis(cluster, metrics, configurations);
        boolean brief = session().isForPeople() && !listAll;
        List<Finding> findings = new ArrayList<>(brief ? diagnosis.summary() : diagnosis.findings());
        List<String> asked = answering.stream().map(ids::get).toList();
        unchecked("the disk and the limits", asked, metrics.keySet()).ifPresent(findings::add);
        unchecked("the configuration", asked, configurations.keySet()).ifPresent(findings::add);
        cluster.leader().ifPresent(leader -> findings.addAll(brokers(controllers, leader.getWallMs())));
        findings.addAll(new NameServerCheck(session(), certificates, tls, brokersHaveCertificates).findings(admin));
        findings.addAll(security(controllers, answering, ids));
        certificates.addOperator(session());
        findings.addAll(certificates.findings(Instant.now(), brief));
        configurations.forEach(tls::addController);
        findings.addAll(tls.findings());
        if (brief) {
            findings.removeIf(GroupRisks::repeatsPlacement);
        }
        if (strict) {
            findings.replaceAll(Finding::strict);
        }
        session().print(Finding.report("Doctor", findings, session().isForScripts()));
        return Finding.exitCode(findings);
    }

    /** A check that could not run must not look like one that has passed. */
    private static Optional<Finding> unchecked(String what, List<String> asked, Set<String> answered) {
        List<String> missing =
                asked.stream().filter(id -> !answered.contains(id)).toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warn(
                        "not checked",
                        "cannot read " + what + " of " + String.join(", ", missing),
                        "repeat the command as an administrator"));
    }

    private List<Finding> brokers(Controllers controllers, long nowWallMs) {
        try {
            List<GroupStatus> groups = Groups.all(controllers, "");
            certificates.addBrokers(groups);
            tls.addBrokers(groups);
            brokersHaveCertificates = groups.stream()
                    .flatMap(group -> group.getReplicasList().stream())
                    .anyMatch(replica -> replica.getCertificateExpiryMs() > 0);
            List<Finding> findings = new ArrayList<>(new GroupRisks(groups, nowWallMs).findings());
            findings.addAll(new ClientRisks(groups).findings());
            for (String warning : ReplicaRelease.warnings(ReplicaRelease.of(groups))) {
                findings.add(new Finding(
                        "brokers",
                        warning,
                        "run a tested RocketMQ release, or upgrade the agent; mqctl features lists the versions"));
            }
            return findings;
        } catch (CallException e) {
            return List.of(new Finding(
                    "brokers", "cannot read the brokers' RocketMQ versions: " + e.getMessage(), "mqctl status"));
        }
    }

    private List<Finding> security(Controllers controllers, List<Endpoint> whom, Map<Endpoint, String> ids) {
        Map<String, List<String>> gaps = new LinkedHashMap<>();
        for (Answer answer : controllers.askEach(
                whom,
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder().setSecurity(SecurityRequest.getDefaultInstance())))) {
            if (Controllers.isOk(answer)) {
                certificates.add(
                        "controller " + ids.get(answer.endpoint()),
                        answer.frame().getOperator().getSecurity().getCertificateExpiryMs());
            }
            gapOf(answer)
                    .ifPresent(gap ->
                            gaps.computeIfAbsent(gap, same -> new ArrayList<>()).add(ids.get(answer.endpoint())));
        }
        return gaps.isEmpty()
                ? List.of(new Finding("security", "the controllers enforce authentication and TLS", ""))
                : gaps.entrySet().stream()
                        .map(gap -> Finding.warn(
                                "security",
                                String.join(", ", gap.getValue()) + ": " + gap.getKey(),
                                "see mqctl security, and docs/security.md"))
                        .toList();
    }

    private static Optional<String> gapOf(Answer answer) {
        if (!Controllers.isOk(answer)) {
            return Optional.of("the security settings cannot be read");
        }
        SecurityReply security = answer.frame().getOperator().getSecurity();
        if (!security.getInForce()) {
            return Optional.of("authentication is not enforced, so " + exposureOf(security.getDemand())
                    + (security.getTlsDemanded() ? "" : "; TLS is not enforced"));
        }
        return security.getTlsDemanded() ? Optional.empty() : Optional.of("TLS is not enforced");
    }

    private static String exposureOf(String authenticationEnabled) {
        return switch (authenticationEnabled) {
            case "protected" -> "every user of a trusted host can change masters";
            case "true" -> "registered replicas need no credentials until the grace period ends";
            default -> "any client on any host can change masters";
        };
    }

    private static Map<String, MetricsText> metrics(
            Controllers controllers, List<Endpoint> whom, Map<Endpoint, String> ids) {
        Map<String, MetricsText> metrics = new TreeMap<>();
        for (Answer answer : controllers.askEach(
                whom,
                () -> ClientFrame.newBuilder()
                        .setOperator(OperatorRequest.newBuilder()
                                .setDiagnostics(DiagnosticsRequest.getDefaultInstance())))) {
            if (Controllers.isOk(answer)) {
                answer.frame().getOperator().getDiagnostics().getTextsList().stream()
                        .filter(text -> text.getName().equals(METRICS))
                        .map(DiagnosticsText::getText)
                        .forEach(text -> metrics.put(ids.get(answer.endpoint()), new MetricsText(text)));
            }
        }
        return metrics;
    }

    private static Map<String, Map<String, String>> configurations(
            Controllers controllers, List<Endpoint> whom, Map<Endpoint, String> ids) {
        Map<String, Map<String, String>> all = new TreeMap<>();
        for (Answer answer : controllers.askEach(whom, ConfigInForce::request)) {
            if (Controllers.isOk(answer)) {
                all.put(ids.get(answer.endpoint()), ConfigInForce.of(answer.frame()));
            }
        }
        return all;
    }
}
