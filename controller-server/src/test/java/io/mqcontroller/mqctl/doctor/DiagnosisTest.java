package io.mqcontroller.mqctl.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.node.ClusterStatus.Node;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.ProblemStep;
import io.mqcontroller.wire.client.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests what the doctor finds, and that each finding has its remedy. */
class DiagnosisTest {
    private static NodeStatusReply.Builder node(int number) {
        return NodeStatusReply.newBuilder()
                .setNodeId("n" + number)
                .setSoftwareVersion("1")
                .setRole(number == 0 ? NodeRole.LEADER : NodeRole.FOLLOWER)
                .setReady(true)
                .setFsyncP99Ms(10)
                .setDiskFreeBytes(50_000_000_000L)
                .setMaxOpenFiles(65_536)
                .setWallMs(1_000_000 + number);
    }

    private static Node there(NodeStatusReply.Builder said) {
        return new Node(new Endpoint("10.0.0.1", 9877), said.getNodeId(), Optional.of(said.build()), "");
    }

    private static String toDo(Diagnosis diagnosis) {
        return diagnosis.findings().stream()
                .filter(finding -> !finding.isWell())
                .map(finding -> finding.what() + ": " + finding.found() + " -> " + finding.remedy())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aSoundClusterHasNothingToDo() {
        Diagnosis diagnosis = new Diagnosis(
                new ClusterStatus(List.of(there(node(0)), there(node(1)), there(node(2)))),
                Map.of("n0", Map.of("httpListenPort", "1"), "n1", Map.of("httpListenPort", "2")));
        assertEquals("", toDo(diagnosis));
        assertTrue(diagnosis.findings().contains(new Finding("disk", "n0: p99 fsync latency is at most 10 ms", "")));
    }

    @Test
    void eachTroubleIsFoundWithItsRemedy() {
        GroupProblem problem = GroupProblem.newBuilder()
                .setText("C/a has no master")
                .addSteps(ProblemStep.newBuilder().setCommand("mqctl group describe C/a"))
                .build();
        Diagnosis diagnosis = new Diagnosis(
                new ClusterStatus(List.of(
                        there(node(0).setFsyncP99Ms(500)
                                .setDiskFreeBytes(500_000_000)
                                .setMaxOpenFiles(1024)
                                .setProblems(GroupProblems.newBuilder()
                                        .setCritical(1)
                                        .addWorst(problem))),
                        there(node(1).setSoftwareVersion("2").setWallMs(9_000_000)),
                        new Node(new Endpoint("10.0.0.3", 9877), "n2", Optional.empty(), "nothing listens there"))),
                Map.of("n0", Map.of("masterLeaseMillis", "1"), "n1", Map.of("masterLeaseMillis", "2")));

        String toDo = toDo(diagnosis);

        for (String part : List.of(
                "controllers: n2 at 10.0.0.3:9877 does not respond",
                "-> mqctl group describe C/a",
                "versions: [1, 2]",
                "clocks: the controllers' clocks are 2h 13m apart",
                "configuration: the controllers have different values for masterLeaseMillis",
                "fsync latency is too high, up to 500 ms",
                "n0: 476.8 MiB free",
                "the open file limit is 1024")) {
            assertTrue(toDo.contains(part), () -> part + " is not in:\n" + toDo);
        }
    }

    @Test
    void aSubjectWithAProblemIsNotAmongThoseThatPassed() {
        Node down = new Node(new Endpoint("10.0.0.3", 9877), "n2", Optional.empty(), "nothing listens there");
        Diagnosis diagnosis = new Diagnosis(new ClusterStatus(List.of(there(node(0)), there(node(1)), down)), Map.of());

        assertEquals(
                List.of("controllers", "leader, versions, clocks, disk, files"),
                diagnosis.summary().stream().map(Finding::what).toList());
    }
}
