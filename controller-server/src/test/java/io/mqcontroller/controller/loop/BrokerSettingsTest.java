package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.decide.ChangeSettings;
import io.mqcontroller.controller.decide.ChangeSettings.Mode;
import io.mqcontroller.controller.decide.ChangeSettings.Proof;
import io.mqcontroller.controller.decide.RestoreMetadata;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.RejectedSetting;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.proto.controller.SettingsReport;
import io.mqcontroller.shared.broker.KeyClass;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BrokerSettingsTest {
    private static final SettingsScope CLUSTER = SettingsScope.ofCluster(CoreHarness.CLUSTER);
    private static final SettingsScope GROUP = SettingsScope.of(CoreHarness.key("g"));

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 3);
    private final Agent first = replicas.getFirst();

    private Proof proof = Proof.AUTHENTICATED;
    private boolean mayBeNew;

    BrokerSettingsTest() {
        for (Agent agent : replicas) {
            agent.report(2, 1, List.of());
            report(agent, SettingsReport.newBuilder());
        }
    }

    /** @param lines {@code key=value} to set a key, or only the key to remove it */
    private CoreHarness.Answer<BrokerSettingsChangeReply> change(SettingsScope scope, Mode mode, String... lines) {
        SortedMap<String, Optional<String>> values = new TreeMap<>();
        for (String line : lines) {
            String[] parts = line.split("=", 2);
            values.put(parts[0], parts.length == 1 ? Optional.empty() : Optional.of(parts[1]));
        }
        return h.ask(
                RequestHandler::changeBrokerSettings,
                new ControllerService.ChangeBrokerSettings(
                        scope, mayBeNew, new ChangeSettings.Change(values, "ann", proof, mode)));
    }

    private void store(SettingsScope scope, String... lines) {
        assertTrue(change(scope, Mode.CONFIRMED, lines).value().getStored());
    }

    private String hazards(SettingsScope scope, String... lines) {
        return String.join("\n", change(scope, Mode.DRY_RUN, lines).value().getHazardsList());
    }

    private BrokerSettings stored() {
        return h.core.state().metadata().settings();
    }

    private static void report(Agent agent, SettingsReport.Builder report) {
        agent.status = agent.status.toBuilder().setSettings(report).build();
        agent.beat().value();
    }

    private static SettingsReport.Builder applied(Agent agent) {
        return SettingsReport.newBuilder().setRevision(offered(agent).getRevision());
    }

    private static CentralSettings offered(Agent agent) {
        return agent.beat().value().settings().orElseThrow();
    }

    private static String text(CentralSettings settings) {
        return settings.getSettingsList().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(" "));
    }

    private Optional<String> atStart(String group, long held) {
        var reply = h.ask(
                        RequestHandler::centralSettings,
                        new ControllerService.HeldSettings(CoreHarness.key(group), held))
                .value();
        return reply.hasSettings() ? Optional.of(text(reply.getSettings())) : Optional.empty();
    }

    private List<String> states() {
        return h.details("g").getReplicasList().stream()
                .map(replica -> replica.getSettings().getState())
                .toList();
    }

    private List<String> risks(String code) {
        return h.details("g").getRisksList().stream()
                .filter(risk -> risk.getCode().equals(code))
                .map(Risk::getText)
                .toList();
    }

    @Test
    void anAgentGetsTheMergedSettingsUntilItReportsThem() {
        assertEquals(Optional.empty(), first.beat().value().settings());
        store(CLUSTER, "fileReservedTime=96", "deleteWhen=03");
        store(GROUP, "fileReservedTime=120");

        assertEquals("deleteWhen=03 fileReservedTime=120", text(offered(first)));
        report(first, applied(first));
        assertEquals(Optional.empty(), first.beat().value().settings());

        store(GROUP, "fileReservedTime");
        assertEquals("deleteWhen=03 fileReservedTime=96", text(offered(first)));
        report(first, applied(first));
        store(CLUSTER, "fileReservedTime", "deleteWhen");
        assertEquals("", text(offered(first)));
    }

    @Test
    void aBrokerOfAnUnregisteredGroupGetsItsSettingsAtItsStart() {
        assertEquals(Optional.empty(), atStart("new", 0));
        store(CLUSTER, "deleteWhen=03");
        mayBeNew = true;
        store(SettingsScope.of(CoreHarness.key("new")), "maxMessageSize=100");

        assertEquals(Optional.of("deleteWhen=03 maxMessageSize=100"), atStart("new", 0));
        assertEquals(Optional.empty(), atStart("new", stored().revisionOf(CoreHarness.key("new"))));
    }

    @Test
    void aMisspeltScopeIsRejected() {
        assertEquals(
                Refusal.UNKNOWN_GROUP,
                change(new SettingsScope("C", "gg"), Mode.CONFIRMED, "deleteWhen=03")
                        .refusal());
        assertTrue(change(SettingsScope.ofCluster("D"), Mode.CONFIRMED, "deleteWhen=03")
                .message()
                .contains("the clusters are C"));
        assertEquals(BrokerSettings.NONE, stored());

        SettingsScope byNameAlone = new SettingsScope("", "g");
        assertEquals(
                GROUP.name(),
                change(byNameAlone, Mode.DRY_RUN, "deleteWhen=03").value().getScope());
        mayBeNew = true;
        store(new SettingsScope("D", "g"), "deleteWhen=03");
        assertEquals(
                Refusal.AMBIGUOUS_GROUP,
                change(byNameAlone, Mode.DRY_RUN, "deleteWhen=03").refusal());
    }

    @Test
    void eachChangedKeyIsOneEventAndARepetitionIsNone() {
        store(CLUSTER, "fileReservedTime=96", "deleteWhen=03");
        BrokerSettings once = stored();
        store(CLUSTER, "fileReservedTime=96");
        store(GROUP, "deleteWhen");
        assertEquals(once, stored());
        store(CLUSTER, "fileReservedTime=120", "deleteWhen");

        assertEquals(
                List.of(
                        "deleteWhen of cluster C was set to 03",
                        "fileReservedTime of cluster C was set to 96",
                        "deleteWhen of cluster C was unset; it was 03",
                        "fileReservedTime of cluster C changed from 96 to 120"),
                h.events(EventKind.BROKER_SETTING_CHANGED).reversed().stream()
                        .map(Event::getWhat)
                        .toList());
    }

    @Test
    void aHazardousChangeIsStoredOnlyIfItIsConfirmed() {
        BrokerSettingsChangeReply reply = change(
                        CLUSTER, Mode.UNLESS_HAZARDOUS, "flushDiskType=ASYNC_FLUSH", "deleteWhen=03")
                .value();
        assertFalse(reply.getStored());
        assertEquals(
                List.of("with flushDiskType = ASYNC_FLUSH, a power cut can lose acknowledged messages"),
                reply.getHazardsList());
        assertFalse(change(CLUSTER, Mode.DRY_RUN, "deleteWhen=03").value().getStored());
        assertEquals(BrokerSettings.NONE, stored());

        assertTrue(change(CLUSTER, Mode.UNLESS_HAZARDOUS, "flushDiskType=SYNC_FLUSH", "fileReservedTime=72")
                .value()
                .getStored());
    }

    @Test
    void aNumberIsComparedWithWhatTheBrokersUse() {
        assertEquals("", hazards(CLUSTER, "fileReservedTime=96", "minInSyncReplicas=3"));
        assertEquals(
                "fileReservedTime falls from 72 to 48, so older messages are deleted, also unconsumed ones (g)",
                hazards(CLUSTER, "fileReservedTime=48"));
        assertTrue(hazards(GROUP, "minInSyncReplicas=1").contains("falls from 2 to 1"));
        assertTrue(
                hazards(GROUP, "minInSyncReplicas=4").contains("exceeds the number of replicas in sync, which is 3"));

        agents.start("silent", 1);
        assertTrue(hazards(CLUSTER, "fileReservedTime=96").matches("no replica has reported .*\\(silent\\)"));
    }

    @Test
    void aLongerRetentionIsHazardousWhileAReplicaKeepsExpiredFiles() {
        AgentStatus.Builder holding = first.status.toBuilder();
        holding.getHealthBuilder().getRetentionHoldBuilder().setBytes(1);
        first.status = holding.build();
        first.beat().value();

        assertTrue(hazards(CLUSTER, "fileReservedTime=96").contains("no longer keeps them for consumers"));
    }

    @Test
    void aLowerLimitForMessagesIsHazardous() {
        assertEquals("", hazards(CLUSTER, "maxMessageSize=8388608", "transactionCheckMax=15"));
        assertTrue(hazards(CLUSTER, "maxMessageSize=8192").contains("falls from 4194304 to 8192"));
        assertTrue(hazards(CLUSTER, "transactionCheckMax=1").contains("falls from 15 to 1"));
        assertTrue(hazards(CLUSTER, "messageDelayLevel=1s 5s").contains("falls from 18 to 2"));
        assertTrue(hazards(CLUSTER, "diskSpaceWarningLevelRatio=50").contains("sends fail"));

        AgentStatus.Builder own = first.status.toBuilder();
        own.getDurabilityBuilder().putClientSettings("maxMessageSize", "16777216");
        first.status = own.build();
        first.beat().value();
        assertTrue(hazards(CLUSTER, "maxMessageSize=8388608").contains("falls from 16777216"));
    }

    @Test
    void leavingEveryWorkingNameServerIsHazardous() {
        AgentStatus.Builder using = first.status.toBuilder();
        using.getDurabilityBuilder().addNameServers("a:1").addNameServers("lost:1");
        using.getHealthBuilder().addFailedChecksBuilder().setAddress("lost:1");
        first.status = using.build();
        first.beat().value();

        assertEquals("", hazards(CLUSTER, "namesrvAddr=a:1;b:1"));
        assertTrue(hazards(CLUSTER, "namesrvAddr=b:1;lost:1").contains("clients that ask those"));

        using.getHealthBuilder().addFailedChecksBuilder().setAddress("a:1");
        first.status = using.build();
        first.beat().value();
        assertEquals("", hazards(CLUSTER, "namesrvAddr=b:1"));

        assertEquals("", hazards(CLUSTER, "namesrvAddr"));
        store(CLUSTER, "namesrvAddr=b:1");
        assertTrue(hazards(CLUSTER, "namesrvAddr").startsWith("each broker.conf decides namesrvAddr again"));
    }

    @Test
    void everyKeyOfTheClassGuaranteeHasAHazardousValue() throws IOException {
        String table;
        try (InputStream in = Objects.requireNonNull(KeyClass.class.getResourceAsStream("key-classes.txt"))) {
            table = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
        List<String> keys = Stream.of(table.split("\\s+"))
                .filter(word -> KeyClass.of(word).equals(Optional.of(KeyClass.GUARANTEE)))
                .toList();
        assertFalse(keys.isEmpty());
        keys.forEach(key ->
                assertFalse((hazards(CLUSTER, key + "=true") + hazards(CLUSTER, key + "=false")).isEmpty(), key));
    }

    @Test
    void aRemovalIsHazardousIfItCanExposeAWeakerValue() {
        store(
                CLUSTER,
                "allAckInSyncStateSet=false",
                "flushDiskType=SYNC_FLUSH",
                "fileReservedTime=96",
                "deleteWhen=03");
        store(GROUP, "allAckInSyncStateSet=true", "flushDiskType=SYNC_FLUSH", "fileReservedTime=120");

        assertTrue(hazards(GROUP, "allAckInSyncStateSet").startsWith("with allAckInSyncStateSet = false"));
        assertTrue(hazards(GROUP, "fileReservedTime").contains("falls from 120 to 96"));
        assertTrue(hazards(CLUSTER, "flushDiskType").startsWith("each broker.conf decides flushDiskType again"));
        assertTrue(hazards(CLUSTER, "fileReservedTime").startsWith("each broker.conf decides"));
        assertEquals("", hazards(GROUP, "flushDiskType"));
        assertEquals("", hazards(CLUSTER, "allAckInSyncStateSet", "deleteWhen"));
        assertEquals(
                List.of("g"),
                change(CLUSTER, Mode.DRY_RUN, "fileReservedTime=200")
                        .value()
                        .getChanges(0)
                        .getOverriddenInList());
    }

    @Test
    void theStatusFollowsEachReplica() {
        assertEquals(List.of("", "", ""), states());
        store(CLUSTER, "sendMessageThreadPoolNums=8", "enableLmqStats=true");
        assertEquals(List.of("APPLYING", "APPLYING", "APPLYING"), states());

        report(first, applied(first));
        report(replicas.get(1), applied(replicas.get(1)).addPendingRestart("sendMessageThreadPoolNums"));
        report(
                replicas.get(2),
                applied(replicas.get(2))
                        .addPendingRestart("sendMessageThreadPoolNums")
                        .addRejected(RejectedSetting.newBuilder()
                                .setKey("enableLmqStats")
                                .setReason("unknown here")));
        assertEquals(List.of("APPLIED", "PENDING_RESTART", "REJECTED"), states());
        assertEquals(
                List.of("the change of sendMessageThreadPoolNums waits for a restart of replicas 2, 3"),
                risks("RESTART_PENDING"));
        assertEquals(
                List.of("the central setting enableLmqStats is rejected by replica 3: unknown here"),
                risks("SETTING_REJECTED"));

        replicas.get(2).kill();
        h.start(h.broker("g", 4));
        Agent old = agents.start("g", 5);
        agents.pass(5_000);
        assertEquals(List.of("APPLIED", "PENDING_RESTART", "DOWN", "NOT_COVERED", "NOT_COVERED"), states());
        assertEquals(Optional.empty(), old.beat().value().settings());
        assertEquals(1, risks("SETTINGS_NOT_COVERED").size());
        assertEquals(List.of(), risks("SETTING_REJECTED"));
    }

    @Test
    void controllersThatHaveLostAChangeTakeNothingAwayUnasked() {
        store(CLUSTER, "fileReservedTime=96");
        long lost = offered(first).getRevision() + 1_000_000;
        report(first, SettingsReport.newBuilder().setRevision(lost));

        assertEquals(Optional.empty(), first.beat().value().settings());
        assertEquals(Optional.empty(), atStart("g", lost));
        assertEquals(1, risks("SETTINGS_UNRECORDED").size());
        assertFalse(
                change(CLUSTER, Mode.UNLESS_HAZARDOUS, "deleteWhen=03").value().getStored());

        store(CLUSTER, "fileReservedTime=96");
        assertEquals(lost + 1, offered(first).getRevision());
    }

    @Test
    void onlyAnAuthenticatedOperatorDisplacesAnAuthenticatedSetting() {
        proof = Proof.UNAUTHENTICATED;
        store(CLUSTER, "deleteWhen=03");
        assertFalse(offered(first).getSettings(0).getAuthenticated());
        proof = Proof.AUTHENTICATED;
        store(CLUSTER, "deleteWhen=03");
        assertTrue(offered(first).getSettings(0).getAuthenticated());

        proof = Proof.UNAUTHENTICATED;
        store(CLUSTER, "deleteWhen=03");
        assertTrue(offered(first).getSettings(0).getAuthenticated());
        assertEquals(
                Refusal.PRECONDITION_FAILED,
                change(CLUSTER, Mode.CONFIRMED, "deleteWhen").refusal());
        assertEquals(
                Refusal.PRECONDITION_FAILED,
                change(GROUP, Mode.CONFIRMED, "deleteWhen=05").refusal());

        proof = Proof.NOT_POSSIBLE;
        store(CLUSTER, "deleteWhen");
        assertEquals("", text(offered(first)));
    }

    @Test
    void nothingIsStoredWhileAControllerCannotReadIt() {
        CoreHarness upgrading = CoreHarness.leading();
        upgrading.raft.commonFormat = 8;
        var change = new ChangeSettings.Change(new TreeMap<>(), "ann", proof, Mode.CONFIRMED);

        assertTrue(upgrading
                .ask(
                        RequestHandler::changeBrokerSettings,
                        new ControllerService.ChangeBrokerSettings(CLUSTER, true, change))
                .message()
                .contains("mqctl features"));
    }

    @Test
    void theSettingsAreBounded() {
        String[] full = IntStream.range(0, ChangeSettings.MAX_KEYS)
                .mapToObj(i -> "key" + i + "=" + "v".repeat(1_000))
                .toArray(String[]::new);
        store(CLUSTER, full);
        assertTrue(change(CLUSTER, Mode.CONFIRMED, "deleteWhen=03").message().contains("more than 100"));

        mayBeNew = true;
        IntStream.range(0, 19).forEach(i -> store(new SettingsScope("C", "g" + i), full));
        assertTrue(change(GROUP, Mode.CONFIRMED, full).message().contains("2 MiB"));
        store(CLUSTER, "key0");
    }

    @Test
    void theSettingsOfAGroupOutliveItsRemovalAndARestoreButNotItsRetirement() {
        store(CLUSTER, "deleteWhen=03");
        store(GROUP, "fileReservedTime=96");
        assertEquals(stored(), RestoreMetadata.from(h.core.state().metadata()).settings());
        remove(replicas);
        assertEquals(Optional.of("deleteWhen=03 fileReservedTime=96"), atStart("g", 0));

        Agent again = agents.start("g", 4);
        h.ask(
                        RequestHandler::enterPhase,
                        new ControllerService.EnterPhase(CoreHarness.key("g"), Lifecycle.Phase.RETIRING, "ann"))
                .value();
        remove(List.of(again));
        assertEquals(Optional.of("deleteWhen=03"), atStart("g", 0));
    }

    private void remove(List<Agent> group) {
        group.forEach(Agent::kill);
        h.pass(20_000);
        h.clean("g", true).value();
    }
}
