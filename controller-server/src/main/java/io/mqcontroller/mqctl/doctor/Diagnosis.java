package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.controller.config.LiveConfig;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.ClusterStatus.Node;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.FailedCheck;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.shared.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks a cluster: what is well, and what is not with its remedy. */
final class Diagnosis {
    private static final int SHOWN_GROUPS = 20;
    private static final long CLOCKS_APART_MS = 3_000;
    private static final long LEAST_FILES = 16_384;

    private final List<Finding> findings = new ArrayList<>();

    /** @param configurations of the controllers that gave them, by id */
    Diagnosis(ClusterStatus cluster, Map<String, ? extends Map<String, String>> configurations) {
        List<NodeStatusReply> nodes = cluster.nodes().stream()
                .filter(node -> !node.wasRemoved())
                .flatMap(node -> node.said().stream())
                .toList();
        controllers(cluster, nodes);
        if (!cluster.leads()) {
            findings.add(Finding.warn(
                    "not checked", "only a leader knows the state of the groups", "restore the leader first"));
        }
        cluster.whyNoGroupServes()
                .ifPresentOrElse(
                        why -> add("groups", false, why, "mqctl status shows the brokers that wait for admission"),
                        () -> cluster.problems().ifPresent(this::groups));
        versions(nodes);
        clocks(nodes);
        if (!configurations.isEmpty()) {
            configurations(configurations);
        }
        nodes.forEach(this::machine);
        List<String> silent = nodes.stream()
                .filter(node -> !node.hasFsyncP99Ms() || !node.hasMaxOpenFiles())
                .map(NodeStatusReply::getNodeId)
                .toList();
        if (!silent.isEmpty()) {
            findings.add(Finding.warn(
                    "not checked",
                    String.join(", ", silent)
                            + Plural.form(silent.size(), " does not report its", " do not report their")
                            + " fsync latency or open file limit",
                    "upgrade a controller of 0.7.0, and wait until a new one has written its Raft log"));
        }
    }

    List<Finding> findings() {
        return findings;
    }

    /** The findings, with those that passed merged into one. */
    List<Finding> summary() {
        List<Finding> summary = Finding.withOneVerdictEach(findings);
        List<String> passed =
                summary.stream().filter(Finding::isWell).map(Finding::what).toList();
        if (passed.size() < 2) {
            return summary;
        }
        summary.removeIf(Finding::isWell);
        summary.add(new Finding(
                String.join(", ", passed.stream().distinct().toList()),
                passed.size() + " checks passed; --all lists them",
                ""));
        return summary;
    }

    private void add(String what, boolean well, String found, String remedy) {
        findings.add(new Finding(what, found, well ? "" : remedy));
    }

    private void controllers(ClusterStatus cluster, List<NodeStatusReply> nodes) {
        boolean led = cluster.leads();
        add(
                "leader",
                led,
                led ? "the controllers have a leader" : "the controllers have no leader",
                "restore a majority of the controllers; see mqctl status");
        for (Node node : cluster.nodes()) {
            if (node.wasRemoved()) {
                add(
                        "controllers",
                        false,
                        node.name() + " was removed from the cluster, but is still running",
                        "stop the controller");
            } else if (node.said().isEmpty()) {
                add(
                        "controllers",
                        false,
                        node.name() + " does not respond: " + node.failure(),
                        "start the controller, or check its log");
            }
        }
        for (NodeStatusReply node : nodes) {
            for (FailedCheck check : node.getFailedChecksList()) {
                add(
                        "controllers",
                        false,
                        node.getNodeId() + ": " + check.getName() + ": " + check.getMessage(),
                        "see /readyz?verbose and the log of " + node.getNodeId());
            }
        }
        int all = (int)
                cluster.nodes().stream().filter(node -> !node.wasRemoved()).count();
        add(
                "controllers",
                all >= 3,
                "the cluster has " + Plural.count(all, "member"),
                "run three controllers: with fewer, one failure disables failover. See"
                        + " docs/runbooks/change-controllers.md");
    }

    private void groups(GroupProblems problems) {
        if (problems.getWorstCount() == 0) {
            add("groups", true, problems.getText(), "");
        }
        problems.getWorstList().stream()
                .limit(SHOWN_GROUPS)
                .forEach(problem -> add(
                        "groups",
                        false,
                        problem.getText() + ", since " + Problems.since(problem.getSinceWallMs()),
                        remedy(problem)));
        int more = problems.getCritical() + problems.getWarning() + problems.getInfo() - SHOWN_GROUPS;
        if (more > 0) {
            add(
                    "groups",
                    false,
                    Plural.count(more, "more group has", "more groups have") + " problems",
                    "mqctl group list --troubled");
        }
    }

    private static String remedy(GroupProblem problem) {
        return problem.getStepsCount() == 0
                ? "mqctl group list --troubled"
                : problem.getSteps(0).getCommand();
    }

    private void versions(List<NodeStatusReply> nodes) {
        List<String> versions = nodes.stream()
                .map(NodeStatusReply::getSoftwareVersion)
                .distinct()
                .toList();
        add(
                "versions",
                versions.size() <= 1,
                versions.size() == 1
                        ? "all controllers run " + versions.get(0)
                        : "the controllers run different versions: " + versions,
                "finish the upgrade: new features stay disabled until all controllers support them");
    }

    private void clocks(List<NodeStatusReply> nodes) {
        long[] told = nodes.stream()
                .mapToLong(NodeStatusReply::getWallMs)
                .filter(ms -> ms > 0)
                .sorted()
                .toArray();
        if (told.length > 1) {
            long apartMs = told[told.length - 1] - told[0];
            boolean well = apartMs < CLOCKS_APART_MS;
            add(
                    "clocks",
                    well,
                    well
                            ? "the controllers' clocks agree"
                            : "the controllers' clocks are " + Units.duration(apartMs) + " apart",
                    "synchronize the clocks with NTP: skew makes the times in logs and events misleading");
        }
    }

    /** Those by which a leader decides. */
    private void configurations(Map<String, ? extends Map<String, String>> configurations) {
        List<String> different = LiveConfig.decisiveKeys().stream()
                .filter(key -> configurations.values().stream()
                                .map(values -> values.getOrDefault(key, ""))
                                .distinct()
                                .count()
                        > 1)
                .toList();
        add(
                "configuration",
                different.isEmpty(),
                different.isEmpty()
                        ? "the cluster-wide keys match"
                        : "the controllers have different values for " + String.join(", ", different),
                "compare them with mqctl config diff, then set the same values on all controllers");
    }

    private void machine(NodeStatusReply node) {
        String id = node.getNodeId();
        if (node.hasFsyncP99Ms()) {
            boolean fast = node.getFsyncP99Ms() <= Needs.SYNC_SECONDS * 1_000;
            add(
                    "disk",
                    fast,
                    id + ": p99 fsync latency is " + (fast ? "at most " : "too high, up to ")
                            + Units.duration(node.getFsyncP99Ms()),
                    "use a faster or dedicated disk: every commit waits for an fsync");
        }
        add(
                "disk",
                node.getDiskFreeBytes() >= Needs.FREE_BYTES,
                id + ": " + Units.bytes(node.getDiskFreeBytes()) + " free",
                "free disk space; see docs/runbooks/ControllerDiskNearlyFull.md");
        if (node.hasMaxOpenFiles()) {
            add(
                    "files",
                    node.getMaxOpenFiles() >= LEAST_FILES,
                    id + ": the open file limit is " + node.getMaxOpenFiles(),
                    "raise the limit (LimitNOFILE=65536, ulimit -n): each broker needs a connection");
        }
    }
}
