package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.proto.controller.FailedCheck;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ProblemStep;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command from its arguments to its output and exit code, with controllers that answer as they are told. */
class MqctlTest {
    private static final NodeStatusReply LEADER = NodeStatusReply.newBuilder()
            .setNodeId("n0")
            .setControllerCluster("group1")
            .setSoftwareVersion("1.2.3")
            .setOwnPart(MemberPart.VOTER)
            .setRole(NodeRole.LEADER)
            .setReady(true)
            .setTerm(4)
            .setLeader("n0")
            .setCommitIndex(120)
            .setAppliedIndex(119)
            .setStoreBytes(3 << 20)
            .setUptimeMs(61_000)
            .build();

    @TempDir
    Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private FakeController controller = new FakeController(request -> answer(LEADER));

    @AfterEach
    void stop() {
        controller.close();
    }

    @Test
    void statusShowsEachController() {
        assertEquals(0, run("status", "--endpoints", controller.endpoint().toString()));
        String[] lines = out().split("\n");
        assertTrue(lines[0].startsWith("ID  ADDRESS"), out());
        assertTrue(
                lines[1].matches("n0 +127\\.0\\.0\\.1:\\d+ +1\\.2\\.3 +leader +4 +119 +1 +3\\.0 MiB +1m 1s +ok"),
                out());
    }

    @Test
    void optionsThatAllShareStandBeforeOrAfterTheCommand() {
        assertEquals(0, run("-o", "json", "--endpoints", controller.endpoint().toString(), "status"));
        assertTrue(out().startsWith("{\n  \"schemaVersion\" : 1,\n  \"kind\" : \"Status\""), out());
        assertTrue(out().contains("\"appliedIndex\" : 119"), out());
    }

    @Test
    void statusOfOneThatDoesNotAnswerIsUnavailable() {
        controller.close();
        assertEquals(3, run("status", "--endpoints", controller.endpoint().toString()));
        assertTrue(out().contains("no response"), out());
        assertTrue(out().contains("No controller responds. Check the address"), out());
    }

    @Test
    void healthHasExitCodesOfItsOwn() {
        assertEquals(0, health(LEADER));
        assertEquals("ok\n", out());
        assertEquals(
                1,
                health(LEADER.toBuilder()
                        .addFailedChecks(
                                FailedCheck.newBuilder().setName("disk_space").setMessage("little is left"))
                        .build()));
        assertEquals("degraded\nn0: disk_space: little is left\n", out());
        assertEquals(2, health(LEADER.toBuilder().setRole(NodeRole.FOLLOWER).build()));
        assertTrue(out().startsWith("down\n"), out());
    }

    @Test
    void aGroupWithoutMasterComesFirstAndDegradesTheHealth() {
        NodeStatusReply troubled = LEADER.toBuilder()
                .setProblems(GroupProblems.newBuilder()
                        .setCode("NO_WRITES")
                        .setSeverity("critical")
                        .setText("1 of 2,001 groups takes no writes: broker-a")
                        .setCritical(1)
                        .setAffected(1)
                        .addWorst(GroupProblem.newBuilder()
                                .addSteps(ProblemStep.newBuilder().setCommand("mqctl group describe C/broker-a"))))
                .build();
        assertEquals(1, health(troubled));
        assertEquals("degraded\n1 of 2,001 groups takes no writes: broker-a\n", out());
        out.reset();
        assertEquals(0, run("status", "--endpoints", controller.endpoint().toString()));
        assertTrue(
                out().startsWith("1 of 2,001 groups takes no writes: broker-a\n"
                        + "What to do: mqctl group describe C/broker-a\n\nID  ADDRESS"),
                out());
    }

    @ParameterizedTest
    @CsvSource({
        "NO_GROUPS, 0, no broker has registered",
        "NO_FIRST_MASTER, 2, no group has elected its first master",
        "NO_LEADER, 2, has not assessed the groups yet"
    })
    void healthIsNotOkUnlessAGroupIsKnownToServe(String code, int groups, String reason) {
        GroupProblems.Builder summary =
                GroupProblems.newBuilder().setCode(code).setGroups(groups).setAffected(groups);
        assertEquals(1, health(LEADER.toBuilder().setProblems(summary).build()));
        assertTrue(out().startsWith("degraded\n") && out().contains(reason), out());

        String endpoint = controller.endpoint().toString();
        out.reset();
        assertEquals(0, run("health", "--controllers", "--endpoints", endpoint));
        assertEquals("ok\n", out());
        assertEquals(1, run("doctor", "--endpoints", endpoint));
        assertTrue(out().lines().anyMatch(line -> line.startsWith("FAIL   groups") && line.contains(reason)), out());
    }

    @Test
    void aNewGroupBesideAServingOneKeepsTheHealth() {
        GroupProblems.Builder summary = GroupProblems.newBuilder()
                .setCode("NO_FIRST_MASTER")
                .setGroups(2)
                .setAffected(1);
        assertEquals(0, health(LEADER.toBuilder().setProblems(summary).build()));
    }

    @Test
    void statusWithoutALeaderIsUnavailableAndExplainsFailedChecksBelowTheTable() {
        health(LEADER.toBuilder()
                .setRole(NodeRole.PRE_CANDIDATE)
                .addFailedChecks(FailedCheck.newBuilder().setName("leader").setMessage("none is known"))
                .addFailedChecks(FailedCheck.newBuilder().setName("disk_space").setMessage("little is left"))
                .build());
        out.reset();
        assertEquals(3, run("status", "--endpoints", controller.endpoint().toString()));
        assertTrue(out().contains("  fails leader, disk_space\n"), out());
        assertTrue(out().endsWith("n0: leader: none is known\nn0: disk_space: little is left\n"), out());
        assertEquals(
                3,
                run(
                        "status",
                        "-o",
                        "plain",
                        "--endpoints",
                        controller.endpoint().toString()));
        assertTrue(out().endsWith("\tleader: none is known; disk_space: little is left\n"), out());
    }

    @Test
    void wrongUsageOfHealthIsNotDown() {
        assertEquals(64, run("health", "--nonsense"));
        assertEquals(64, run("health"));
    }

    @Test
    void aProgramThatReadsJsonIsToldTheError() {
        assertEquals(3, run("group", "list", "-o", "json", "--endpoints", "127.0.0.1:1", "--timeout", "1s"));
        assertTrue(out().contains("\"kind\" : \"Error\"") && out().contains("\"exitCode\" : 3"), out());
        assertTrue(err().contains("check the address"), err());
    }

    @Test
    void anUnknownWordIsNamedWithTheOneThatIsMeant() {
        assertEquals(2, run("staus"));
        assertTrue(err().contains("unknown command \"staus\"; did you mean status"), err());
        assertEquals(2, run("status", "--ouput", "json"));
        assertTrue(err().contains("unknown option \"--ouput\"; did you mean --output"), err());
    }

    private int health(NodeStatusReply reply) {
        controller.close();
        controller = new FakeController(request -> answer(reply));
        out.reset();
        return run("health", "--endpoints", controller.endpoint().toString());
    }

    @Test
    void wrongUsageIsNamed() {
        assertEquals(2, run());
        assertTrue(err().contains("missing command"), err());
        assertEquals(2, run("statu"));
        assertTrue(err().contains("status"), err());
        assertEquals(2, run("status", "-o", "xml"));
        assertEquals(2, run("status", "--timeout", "soon"));
        assertTrue(err().contains("500ms"), err());
        assertEquals(2, run("context"));
        assertTrue(err().contains("context add|use|list|remove"), err());
        assertEquals(2, run("status"));
        assertTrue(err().contains("MQCTL_ENDPOINTS"), err());
        assertEquals(2, run("status", "--endpoints", "here"));
        assertEquals("", out());
    }

    @Test
    void aContextStandsForItsEndpoints() {
        String endpoint = controller.endpoint().toString();
        assertEquals(0, run("context", "add", "first", "--endpoints", endpoint));
        assertEquals("Saved the context first. The current context is first.\n", out());
        assertEquals(0, run("context", "add", "second", "--endpoints", "10.0.0.1:9877,10.0.0.2:9877"));
        out.reset();
        assertEquals(0, run("context", "list", "-o", "plain"));
        assertEquals("*\tfirst\t" + endpoint + "\n-\tsecond\t10.0.0.1:9877,10.0.0.2:9877\n", out());

        assertEquals(0, run("health"));
        assertEquals(0, run("context", "use", "second"));
        assertEquals(0, run("health", "--context", "first"));
        environment.put("MQCTL_CONTEXT", "first");
        assertEquals(0, run("health"));
        environment.put("MQCTL_ENDPOINTS", "127.0.0.1:1");
        assertEquals(2, run("health"));

        out.reset();
        assertEquals(0, run("context", "remove", "first"));
        assertEquals("Removed the context first. The current context is second.\n", out());
        assertEquals(2, run("context", "use", "first"));
        assertTrue(err().contains("its contexts are [second]"), err());
        assertEquals(2, run("context", "add", "a b", "--endpoints", endpoint));
        assertEquals(2, run("context", "add", "third"));
    }

    @Test
    void theManualHasAPageForEachCommandAndCompletionIsAScript() throws Exception {
        assertEquals(0, run("write-pages", folder.toString()));
        String completion = Files.readString(folder.resolve("completions/mqctl"));
        assertTrue(completion.contains("complete -F _complete_mqctl"), completion);
        try (Stream<Path> pages = Files.list(folder.resolve("asciidoc"))) {
            assertTrue(pages.allMatch(page -> page.getFileName().toString().matches("mqctl[a-z-]*\\.adoc")));
        }
        String page = Files.readString(folder.resolve("asciidoc/mqctl-status.adoc"));
        assertTrue(page.contains("= mqctl-status(1)\n") && page.contains("\nmqctl status -o json\n"), page);
        page = Files.readString(folder.resolve("asciidoc/mqctl.adoc"));
        assertTrue(page.contains("table, json, yaml, plain") && page.contains("Exit codes: 0 success"), page);
        assertFalse(page.contains(Runtime.version().toString()), page);
        assertFalse(page.contains("$$"), page);
        assertTrue(Files.exists(folder.resolve("asciidoc/mqctl-context-add.adoc")));
        assertFalse(Files.exists(folder.resolve("asciidoc/mqctl-write-pages.adoc")));
    }

    private static ServerFrame.Builder answer(NodeStatusReply reply) {
        return FakeController.status(StatusCode.OK, "")
                .setOperator(OperatorReply.newBuilder().setNodeStatus(reply));
    }

    private int run(String... args) {
        environment.put("MQCTL_CONTEXTS", folder.resolve("contexts").toString());
        PrintStream to = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        return Mqctl.run(new Session(to, errors, environment, folder.toString(), false, false), args);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
