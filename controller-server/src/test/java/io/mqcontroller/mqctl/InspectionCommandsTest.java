package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClusterReply;
import io.mqcontroller.proto.controller.ConfigChangeReply;
import io.mqcontroller.proto.controller.ConfigChangeRequest;
import io.mqcontroller.proto.controller.ConfigReply;
import io.mqcontroller.proto.controller.ConfigValue;
import io.mqcontroller.proto.controller.ControllerMember;
import io.mqcontroller.proto.controller.DiagnosticsReply;
import io.mqcontroller.proto.controller.DiagnosticsText;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.LogLevelReply;
import io.mqcontroller.proto.controller.MemberPart;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StateHashReply;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** verify, config, log and debug, against two controllers. */
@Tag("extended")
class InspectionCommandsTest {
    @TempDir
    Path folder;

    private volatile ByteString otherHash = hash(1);
    private volatile long otherSequence = 4;
    private volatile MemberPart otherPart = MemberPart.VOTER;
    private volatile String otherValue = "1000";
    private volatile String otherPeers = "n0-a:1;n1-b:1";
    private volatile GroupsReply groups = GroupsReply.getDefaultInstance();
    private final Map<String, String> changed = new ConcurrentHashMap<>();
    private final FakeController other = new FakeController(request -> answer(request, "n1"));
    private final CtlHarness ctl = new CtlHarness(request -> answer(request, "n0"));

    @AfterEach
    void stop() {
        ctl.close();
        other.close();
    }

    private static ByteString hash(int value) {
        byte[] hash = new byte[32];
        hash[0] = (byte) value;
        return ByteString.copyFrom(hash);
    }

    private ServerFrame.Builder answer(ClientFrame request, String id) {
        boolean second = "n1".equals(id);
        ServerFrame.Builder ok = FakeController.status(StatusCode.OK, "");
        if (request.hasCluster()) {
            return ok.setCluster(ClusterReply.newBuilder()
                    .addMembers(ControllerMember.newBuilder()
                            .setNodeId("n1")
                            .setAddress(other.endpoint().toString())));
        }
        OperatorRequest asked = request.getOperator();
        return switch (asked.getKindCase()) {
            case NODE_STATUS ->
                ok.setOperator(OperatorReply.newBuilder()
                        .setNodeStatus(NodeStatusReply.newBuilder()
                                .setNodeId(id)
                                .setOwnPart(second ? otherPart : MemberPart.VOTER)
                                .setAppliedIndex(9)));
            case STATE_HASH ->
                ok.setOperator(OperatorReply.newBuilder()
                        .setStateHash(StateHashReply.newBuilder()
                                .setKnown(true)
                                .setDecidedTerm(2)
                                .setSequence(second ? otherSequence : 4)
                                .setGroups(1)
                                .setHash(second ? otherHash : hash(1))));
            case CONFIG ->
                ok.setOperator(OperatorReply.newBuilder()
                        .setConfig(ConfigReply.newBuilder()
                                .addValues(value("controllerDLegerSelfId", id))
                                .addValues(value("controllerDLegerPeers", second ? otherPeers : "n0-a:1;n1-b:1"))
                                .addValues(value("authenticationUserFile", "/etc/controller-" + id + "/users"))
                                .addValues(value("controllerInitialClusterState", second ? "existing" : "new"))
                                .addValues(value("raftElectionTimeoutMs", second ? otherValue : "1000"))));
            case LOG_LEVEL ->
                ok.setOperator(OperatorReply.newBuilder()
                        .setLogLevel(LogLevelReply.newBuilder()
                                .setLevel(asked.getLogLevel().getLevel().isEmpty() ? "INFO" : "DEBUG")));
            case CONFIG_CHANGE -> change(asked.getConfigChange(), id, ok);
            case DIAGNOSTICS ->
                second
                        ? FakeController.status(StatusCode.UNSUPPORTED, "too old for it")
                        : ok.setOperator(OperatorReply.newBuilder()
                                .setDiagnostics(DiagnosticsReply.newBuilder()
                                        .addTexts(DiagnosticsText.newBuilder()
                                                .setName("../log.txt")
                                                .setText("all is well\n"))));
            case GROUPS ->
                groups.getGroupsCount() == 0
                        ? FakeController.status(StatusCode.UNSUPPORTED, "not here")
                        : ok.setOperator(OperatorReply.newBuilder().setGroups(groups));
            default -> FakeController.status(StatusCode.UNSUPPORTED, "not here");
        };
    }

    /** The second one takes no falsehood. */
    private ServerFrame.Builder change(ConfigChangeRequest change, String id, ServerFrame.Builder ok) {
        if ("n1".equals(id) && change.getValue().equals("false")) {
            return FakeController.status(StatusCode.PRECONDITION_FAILED, "not that");
        }
        String before = changed.getOrDefault(id, "old");
        if (!change.getDryRun()) {
            changed.put(id, change.getValue());
        }
        return ok.setOperator(OperatorReply.newBuilder()
                .setConfigChange(ConfigChangeReply.newBuilder().setValueBefore(before)));
    }

    @Test
    void aKeyIsChangedOnAllControllersOrOnNone() {
        assertEquals(0, ctl.run("config", "set", "notifyBrokerRoleChanged", "true", "--dry-run"), ctl::errors);
        assertEquals(Map.of(), changed);
        assertEquals(4, ctl.run("config", "set", "notifyBrokerRoleChanged", "false"));
        assertTrue(ctl.errors().contains("not that"), ctl.errors());
        assertEquals(Map.of(), changed);
        assertEquals(0, ctl.run("config", "set", "notifyBrokerRoleChanged", "true", "-o", "plain"), ctl::errors);
        assertEquals(Map.of("n0", "true", "n1", "true"), changed);
        assertEquals(
                2,
                ctl.output()
                        .lines()
                        .filter(line -> line.endsWith("\told\ttrue"))
                        .count(),
                ctl.output());
    }

    @Test
    void aKeyIsChangedOnOneControllerIfThatIsAskedFor() {
        String second = other.endpoint().toString();
        assertEquals(0, ctl.run("config", "set", "notifyBrokerRoleChanged", "true", "--only", second), ctl::errors);
        assertEquals(Map.of("n1", "true"), changed);
        other.close();
        assertEquals(3, ctl.run("config", "set", "notifyBrokerRoleChanged", "true"));
        assertTrue(ctl.errors().contains("nothing was changed"), ctl.errors());
    }

    @Test
    void whatMayLoseMessagesMustBeMeant() {
        assertEquals(2, ctl.run("config", "set", "enableElectUncleanMaster", "true"));
        assertEquals(Map.of(), changed);
        assertEquals(0, ctl.run("config", "set", "enableElectUncleanMaster", "true", "--yes"), ctl::errors);
    }

    private static ConfigValue value(String key, String value) {
        return ConfigValue.newBuilder().setKey(key).setValue(value).build();
    }

    @Test
    void controllersThatHoldTheSameAreVerified() {
        assertEquals(0, ctl.run("verify"));
        assertTrue(ctl.output().contains("have the same state"), ctl.output());
        assertTrue(ctl.output().contains("0100000000000000"), ctl.output());
    }

    @Test
    void oneThatWasReplacedAndSwitchedOffIsNotMissed() {
        FakeController replaced = new FakeController(request -> answer(request, "n2"));
        replaced.close();
        String both = ctl.controller().endpoint() + "," + replaced.endpoint();
        assertEquals(0, ctl.run("--endpoints", both, "verify"), ctl::output);
        assertEquals(3, ctl.run("--endpoints", both, "status"), ctl::output);
        assertFalse(ctl.output().contains(replaced.endpoint().toString()), ctl.output());
        ctl.expect(0, "--endpoints " + both + " config diff");
        ctl.expect(0, "--endpoints " + both + " log level");
        ctl.expect(0, "--endpoints " + both + " config set notifyBrokerRoleChanged true");
        other.close();
        assertEquals(3, ctl.run("--endpoints", both, "status"), ctl::output);
        assertTrue(ctl.output().contains("Controller n1 at " + other.endpoint() + " does not respond"), ctl.output());
    }

    @Test
    void oneThatWasRemovedOrWaitsToJoinIsNotCompared() {
        otherSequence = 0;
        for (MemberPart part : List.of(MemberPart.REMOVED, MemberPart.WAITING_TO_JOIN)) {
            otherPart = part;
            assertEquals(0, ctl.run("verify"), ctl::output);
        }
        otherPart = MemberPart.LEARNER;
        assertEquals(3, ctl.run("verify"), ctl::output);
    }

    @Test
    void controllersThatPartedAreNamed() {
        otherHash = hash(2);
        assertEquals(1, ctl.run("verify"));
        assertTrue(ctl.output().contains("different states"), ctl.output());
    }

    @Test
    void controllersThatTellOfAnotherMomentCannotBeCompared() {
        otherSequence = 5;
        assertEquals(3, ctl.run("verify"));
        assertTrue(ctl.output().contains("could not be compared"), ctl.output());
    }

    @Test
    void aFileIsCheckedAsTheDaemonWould() throws IOException {
        Path right = Files.writeString(
                folder.resolve("right.conf"),
                "controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-127.0.0.1:9877\ncontrollerDLegerSelfId=n0\n");
        Path wrong = Files.writeString(folder.resolve("wrong.conf"), "httpListenPorts=1\n");

        assertEquals(0, ctl.run("config", "check", right.toString()));
        assertEquals(right + ": OK\n", ctl.output());
        assertEquals(1, ctl.run("config", "check", right.toString(), wrong.toString(), "-o", "json"));
        assertTrue(ctl.output().contains("did you mean httpListenPort?"), ctl.output());
        assertEquals(1, ctl.run("config", "check", wrong.toString(), "-o", "plain"));
        assertTrue(ctl.output().startsWith(wrong + "\t"), ctl.output());

        Files.writeString(right, Files.readString(right) + "controllerPort=9877\n");
        assertEquals(0, ctl.run("config", "check", right.toString()));
        assertTrue(
                ctl.output().contains("key=\"controllerPort\""), "a key that sets nothing is named: " + ctl.output());
    }

    @Test
    void aFileOfJRaftIsPrintedAsOneOfOurs() throws IOException {
        Path file = Files.writeString(
                folder.resolve("jraft.conf"),
                "jRaftServerId=a:1\njRaftInitConf=a:1,b:1\njRaftControllerRPCAddr=a:2,b:2\n");

        assertEquals(0, ctl.run("config", "import", file.toString()));
        assertEquals("""
                controllerDLegerGroup = jRaft-Controller
                controllerDLegerPeers = n0-a:2;n1-b:2
                controllerDLegerSelfId = n0
                """, ctl.output());
        assertEquals(
                2,
                ctl.run(
                        "config",
                        "import",
                        Files.writeString(file, "listenPort=1\n").toString()));
    }

    @Test
    void valuesThatDifferAreShownForEachController() {
        assertEquals(0, ctl.run("config", "diff"));
        otherValue = "2000";
        ctl.expect(0, "config diff --ignore raftElectionTimeoutMs");
        assertEquals(1, ctl.run("config", "diff", "-o", "plain"));
        assertEquals("raftElectionTimeoutMs\t2000\t1000\n", ctl.output());
    }

    @Test
    void listsOfPeersDifferOnlyIfAControllerHasTwoAddresses() {
        otherPeers = "n1-b:1;n3-d:1";
        ctl.expect(0, "config diff");
        otherPeers = "n1-c:1;n3-d:1";
        assertEquals(1, ctl.run("config", "diff", "-o", "plain"));
        assertTrue(ctl.output().startsWith("controllerDLegerPeers\t"), ctl.output());
    }

    @Test
    void theLevelOfALoggerIsSetEverywhere() {
        assertEquals(0, ctl.run("log", "level", "-o", "plain"));
        assertTrue(ctl.output().matches("(?s)127[^\t]*\tINFO\n127[^\t]*\tINFO\n"), ctl.output());
        assertEquals(0, ctl.run("log", "level", "debug", "--logger", "io.mqcontroller", "-o", "plain"));
        assertTrue(ctl.output().contains("\tDEBUG\n"), ctl.output());
    }

    @Test
    void aBundleHasWhatCouldBeHadAndNamesTheRest() throws IOException {
        Path file = folder.resolve("bundle.zip");
        assertEquals(0, ctl.run("debug", "bundle", "--to", file.toString()));
        assertTrue(ctl.errors().contains(": too old for it\n"), ctl.errors());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        try (ZipFile zip = new ZipFile(file.toFile())) {
            String status =
                    new String(zip.getInputStream(zip.getEntry("status.json")).readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(status.contains("\"kind\" : \"Status\""), status);
            String groups =
                    new String(zip.getInputStream(zip.getEntry("groups.json")).readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(groups.contains("not here"), groups);
            String folder = ctl.controller().endpoint().toString().replace(':', '_');
            assertEquals("all is well\n", text(zip, folder + "/log.txt"));
            assertEquals(
                    "too old for it\n", text(zip, other.endpoint().toString().replace(':', '_') + "/missing.txt"));
            assertTrue(text(zip, "mqctl.txt").startsWith("mqctl "));
            assertTrue(text(zip, "doctor.json").contains("\"kind\" : \"Doctor\""));
            assertTrue(text(zip, "doctor.txt").contains("leader"));
            assertTrue(text(zip, "brokers/missing.txt").startsWith("only the leader reaches the agents"));
        }
        assertEquals(4, ctl.run("debug", "bundle", "--to", file.toString()));
        assertEquals(
                "mqctl: " + file + " already exists; nothing was written. Choose another file with --to\n",
                ctl.errors());
        assertEquals(
                1,
                ctl.run("debug", "bundle", "--to", folder.resolve("none/b.zip").toString()));
        assertTrue(ctl.errors().contains("its directory does not exist"), ctl.errors());
    }

    @Test
    void aBundleTakesALimitedNumberOfGroupsUnlessTheyAreSelected() throws IOException {
        GroupsReply.Builder listed = GroupsReply.newBuilder();
        for (int number = 1; number <= 60; number++) {
            GroupStatus.Builder group = listed.addGroupsBuilder();
            group.getGroupBuilder().setCluster("c").setBrokerName("g" + number);
            group.addReplicasBuilder().setBrokerId(1).setAddress("h:1");
        }
        listed.getGroupsBuilder(59).getProblemBuilder().setSeverity("critical");
        groups = listed.build();

        Path all = folder.resolve("all.zip");
        assertEquals(0, ctl.run("debug", "bundle", "--to", all.toString()));
        assertTrue(ctl.errors().endsWith("mqctl: left out 42 more; see the files missing.txt\n"), ctl.errors());
        try (ZipFile zip = new ZipFile(all.toFile())) {
            assertTrue(text(zip, "brokers/missing.txt").startsWith("only 50 of 60 groups"));
            assertTrue(text(zip, "brokers/c/g60/1/missing.txt").contains("without the agent"));
            assertNull(zip.getEntry("brokers/c/g55/1/missing.txt"));
        }

        Path selected = folder.resolve("selected.zip");
        assertEquals(0, ctl.run("debug", "bundle", "--to", selected.toString(), "--group", "c/g55", "--group", "typo"));
        try (ZipFile zip = new ZipFile(selected.toFile())) {
            assertEquals(
                    List.of("brokers/missing.txt", "brokers/c/g55/1/missing.txt"),
                    zip.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.startsWith("brokers/"))
                            .toList());
            assertEquals("unknown group \"typo\"\n", text(zip, "brokers/missing.txt"));
        }
    }

    private static String text(ZipFile zip, String name) throws IOException {
        return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aWordOfOtherToolsGetsTheRightHint() {
        ctl.expect(2, "group remove broker-a", "did you mean clean --all?");
    }
}
