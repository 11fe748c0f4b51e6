package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.config.ConfigInForce;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.ClientFrame;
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
import org.jspecify.annotations.NullMarked;

/** Asks the controllers and the name servers, and collects the findings of all checks. */
@NullMarked
public final class Doctor {
    private final Session session;
    private final AdminOptions admin;
    private final CertificateExpiries certificates = new CertificateExpiries();
    private final TlsModes tls = new TlsModes();
    private boolean brokersHaveCertificates;

    Doctor(Session session, AdminOptions admin) {
        this.session = session;
        this.admin = admin;
    }

    /**
     * Runs all checks, and lists every finding.
     *
     * @throws CallException if no controller responds
     */
    public static Report report(Session session) throws CallException {
        return Finding.report("Doctor", new Doctor(session, new AdminOptions()).findings(false), false);
    }

    /** @param brief whether to merge or leave out the checks that have passed */
    List<Finding> findings(boolean brief) throws CallException {
        Controllers controllers = session.controllers();
        ClusterStatus cluster = ClusterStatus.ask(controllers);
        if (!cluster.isReached()) {
            throw new CallException(ExitCode.UNAVAILABLE, cluster.whyUnreached());
        }
        List<Endpoint> answering = cluster.nodes().stream()
                .filter(node -> node.said().isPresent())
                .map(ClusterStatus.Node::endpoint)
                .toList();
        Map<Endpoint, String> ids = new TreeMap<>((one, other) -> one.toString().compareTo(other.toString()));
        cluster.nodes().forEach(node -> ids.put(node.endpoint(), node.name()));
        Map<String, Map<String, String>> configurations = configurations(controllers, answering, ids);
        Diagnosis diagnosis = new Diagnosis(cluster, configurations);
        List<Finding> findings = new ArrayList<>(brief ? diagnosis.summary() : diagnosis.findings());
        List<String> asked = answering.stream().map(ids::get).toList();
        unchecked(asked, configurations.keySet()).ifPresent(findings::add);
        if (cluster.leads()) {
            findings.addAll(brokers(controllers, brief));
        }
        findings.addAll(new NameServerCheck(session, certificates, tls, brokersHaveCertificates).findings(admin));
        findings.addAll(security(controllers, answering, ids));
        certificates.addOperator(session);
        findings.addAll(certificates.findings(Instant.now(), brief));
        List<Finding> shown = brief ? Finding.withOneVerdictEach(findings) : findings;
        // Each of these is the verdict for another kind of port.
        configurations.forEach(tls::addController);
        shown.addAll(tls.findings());
        return shown;
    }

    /** A check that could not run must not look like one that has passed. */
    private static Optional<Finding> unchecked(List<String> asked, Set<String> answered) {
        List<String> missing =
                asked.stream().filter(id -> !answered.contains(id)).toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warn(
                        "not checked",
                        "cannot read the configuration of " + String.join(", ", missing),
                        "repeat the command as an administrator"));
    }

    private List<Finding> brokers(Controllers controllers, boolean brief) {
        try {
            List<GroupStatus> groups = Groups.all(controllers, "");
            certificates.addBrokers(groups);
            tls.addBrokers(groups);
            brokersHaveCertificates = groups.stream()
                    .flatMap(group -> group.getReplicasList().stream())
                    .anyMatch(replica -> replica.getCertificateExpiryMs() > 0);
            return new GroupFindings(groups, brief).findings();
        } catch (CallException e) {
            return List.of(new Finding("brokers", "cannot read the groups: " + e.getMessage(), "mqctl status"));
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
