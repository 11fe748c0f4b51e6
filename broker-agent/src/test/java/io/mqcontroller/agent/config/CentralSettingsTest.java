package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.RejectedSetting;
import io.mqcontroller.proto.controller.SettingsReport;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.shared.broker.KeyClass;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives central settings to the configuration of a broker, at its start and while it runs. */
@NullMarked
class CentralSettingsTest {
    private final Path directory;
    private final Path file;
    private long revision;

    CentralSettingsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        file = Files.writeString(directory.resolve("broker.conf"), """
                brokerClusterName = c
                brokerName = g
                enableControllerMode = true
                controllerAddr = 127.0.0.1:9877
                rocketmqHome = /opt/rocketmq
                storePathRootDir = %s
                maxMessageSize = 1000
                """.formatted(directory));
    }

    @Test
    void aChangeIsAppliedAndStoredButNotWrittenIntoTheFile() throws IOException {
        String text = Files.readString(file);
        Broker broker = new Broker();

        SettingsReport report = broker.receive("maxMessageSize=2000", "flushDiskType=async_flush");

        assertEquals(2000, broker.store.getMaxMessageSize());
        assertEquals(FlushDiskType.SYNC_FLUSH, broker.store.getFlushDiskType());
        assertEquals(Set.of("maxMessageSize"), broker.changed);
        assertEquals(revision, report.getRevision());
        assertEquals(List.of("flushDiskType"), report.getPendingRestartList());
        assertEquals(text, Files.readString(file));

        Broker restarted = new Broker();
        assertEquals(2000, restarted.store.getMaxMessageSize());
        assertEquals(FlushDiskType.ASYNC_FLUSH, restarted.store.getFlushDiskType());
        assertEquals(SettingsReport.newBuilder().setRevision(revision).build(), restarted.follower.report());
    }

    @Test
    void aRemovalReturnsToTheFileOrToTheDefault() throws IOException {
        new Broker()
                .receive("maxMessageSize=2000", "fileReservedTime=5", "minInSyncReplicas=1", "masterLeaseMillis=900");
        Broker broker = new Broker();
        broker.store.useGroupMinimum(2);
        assertTrue(broker.store.hasWrittenRetention());
        assertEquals(1, broker.store.getMinInSyncReplicas());

        SettingsReport report = broker.receive();

        assertEquals(1000, broker.store.getMaxMessageSize());
        assertEquals(72, broker.store.configuredRetentionHours());
        assertFalse(broker.store.hasWrittenRetention());
        assertEquals(2, broker.store.getMinInSyncReplicas());
        assertEquals(List.of("masterLeaseMillis"), report.getPendingRestartList());
    }

    @Test
    void everyDynamicKeyIsSetAsAStartWouldSetItAndReturns() throws IOException {
        Broker broker = new Broker();
        Map<String, String> original = broker.settings.values();
        List<String> lines = new ArrayList<>();
        for (String key : BrokerSettings.keys(broker.settings.parts())) {
            if (CentralKeys.isCentral(key) && KeyClass.of(key).orElseThrow() == KeyClass.NOW) {
                lines.add(key + "=" + another(key, original.getOrDefault(key, "")));
            }
        }
        lines.removeIf(line -> line.endsWith("="));
        assertTrue(lines.size() > 150, lines::toString);

        for (int from = 0; from < lines.size(); from += 100) {
            SettingsReport report = broker.receive(
                    lines.subList(from, Math.min(from + 100, lines.size())).toArray(String[]::new));
            assertEquals(SettingsReport.newBuilder().setRevision(revision).build(), report);
            assertEquals(new Broker().printed(), broker.printed());
        }

        assertEquals(List.of(), broker.receive().getPendingRestartList());
        assertEquals(original, broker.settings.values());
    }

    /** Empty for a text. */
    private static String another(String key, String value) {
        return List.of("true", "false", "2", "3", "0.5").stream()
                .filter(other -> !other.equals(value) && value.matches("true|false|-?[\\d.]+"))
                .filter(other -> {
                    try {
                        return CentralKeys.require(key, other).equals(other);
                    } catch (IllegalArgumentException ofAnotherType) {
                        return false;
                    }
                })
                .findFirst()
                .orElse("");
    }

    @Test
    void aRestartIsPendingOnlyWhileTheValueDiffersFromTheRunningOne() throws IOException {
        Broker broker = new Broker();

        assertEquals(
                List.of("haStragglerMillis"),
                broker.receive("flushDiskType=SYNC_FLUSH", "masterLeaseMillis=2000", "haStragglerMillis=1")
                        .getPendingRestartList());
        assertEquals(List.of(), broker.receive().getPendingRestartList());
    }

    @Test
    void aWeakerAckRuleWaitsForTheLeader() throws IOException {
        Broker broker = new Broker();

        broker.receive("allAckInSyncStateSet=false");
        assertFalse(broker.store.wantsAllInSync());
        assertTrue(broker.store.isAllAckInSyncStateSet());
        assertTrue(new Broker().store.isAllAckInSyncStateSet());

        broker.store.useAllInSync(false);
        assertFalse(broker.store.isAllAckInSyncStateSet());
        broker.receive();
        assertTrue(broker.store.isAllAckInSyncStateSet());
    }

    @ParameterizedTest
    @CsvSource({
        "roleChangeCommand=/bin/true, names code",
        "storePathRootDir=/tmp, where files are",
        "controllerAddr=127.0.0.1:1, cannot be a central setting",
        "authenticationEnabled=false, controls access",
        "brokerZone=a, cannot be a central setting",
        "metricsGrpcExporterHeader=a:b, cannot be a central setting",
        "noSuchKey=1, not a key",
        "enableLiteEventMode=true, has no such key",
        "masterLeaseMillis=1, 300",
        "producerTimeoutMillis=999999, would not start",
        "'namesrvAddr=a:1,b:2', semicolons",
        "regionId=east, configBlackList"
    })
    void aRejectedSettingIsNotUsedAndHoldsUpNoOther(String line, String reason) throws IOException {
        append("configBlackList = configBlackList;regionId");
        Broker broker = new Broker();
        List<String> expected = broker.printed().stream()
                .map(each -> each.replace("maxMessageSize=1000", "maxMessageSize=2000"))
                .toList();

        SettingsReport report = broker.receive(line, "maxMessageSize=2000");

        assertEquals(1, report.getRejectedCount(), report::toString);
        assertTrue(line.startsWith(report.getRejected(0).getKey() + "="));
        assertTrue(report.getRejected(0).getReason().contains(reason), report::toString);
        assertEquals(List.of(), report.getPendingRestartList());
        assertEquals(expected, broker.printed());
        assertEquals(expected, new Broker().printed());
    }

    @Test
    void aBrokerWithAclsTakesOnlySettingsOfAuthenticatedAuthors() throws IOException {
        BrokerSettings settings = BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));
        settings.auth().setAuthenticationEnabled(true);
        CentralSettings.Builder central = central("maxMessageSize=2000", "traceOn=false").toBuilder();
        central.getSettingsBuilder(0).setAuthenticated(false);

        CentralOverlay overlay = CentralOverlay.of(settings, central.build());

        assertEquals(Set.of("traceOn"), overlay.accepted().keySet());
        assertTrue(String.valueOf(overlay.rejected().get("maxMessageSize")).contains("not authenticated"));
    }

    @Test
    void aFaultOfTheMachineRejectsNoSetting() throws IOException {
        Path program = Files.createFile(directory.resolve("program"));
        assertTrue(program.toFile().setExecutable(true));
        append("roleChangeCommand = " + program);
        Broker broker = new Broker();
        Files.delete(program);

        assertEquals(List.of(), broker.receive("maxMessageSize=2000").getRejectedList());
        assertEquals(2000, broker.store.getMaxMessageSize());
    }

    @Test
    void aDelayedResponseChangesNothing() throws IOException {
        Broker broker = new Broker();
        CentralSettings older = central("maxMessageSize=2000");
        broker.receive("maxMessageSize=3000");

        broker.follower.onSettings(older);
        broker.follower.catchUp();

        assertEquals(3000, broker.store.getMaxMessageSize());
    }

    @Test
    void aChangeThatCannotBeStoredIsAppliedAndReportedUntilItIs() throws IOException {
        Broker broker = new Broker();
        broker.receive("traceOn=false");
        Path obstacle = Files.createDirectory(FileSync.draftOf(broker.copy.path()));

        assertThrows(IOException.class, () -> broker.receive("traceOn=false", "fileReservedTime=1"));
        assertEquals(1, broker.store.configuredRetentionHours());
        assertEquals(
                List.of("fileReservedTime"),
                broker.follower.report().getRejectedList().stream()
                        .map(RejectedSetting::getKey)
                        .toList());

        Files.delete(obstacle);
        broker.follower.catchUp();
        assertEquals(List.of(), broker.follower.report().getRejectedList());
        assertEquals(revision, broker.copy.read().getRevision());
    }

    @Test
    void theReportOfManyRejectionsFitsIntoAHeartbeat() throws IOException {
        SettingsReport report = new Broker()
                .receive(IntStream.range(0, 300)
                        .mapToObj(number -> number + "k".repeat(1_000) + "=1")
                        .toArray(String[]::new));

        assertEquals(100, report.getRejectedCount());
        assertTrue(report.getSerializedSize() < FrameFormat.MAX_FIRST_PAYLOAD_BYTES / 4);
    }

    @Test
    void mqadminChangesOnlyKeysThatAreNotCentral() throws IOException {
        Broker broker = new Broker();
        Properties change = new Properties();
        change.setProperty("maxMessageSize", "1500");
        broker.configuration.update(change);
        broker.receive("maxMessageSize=2000");

        String error = assertThrows(AbortProcessException.class, () -> broker.configuration.update(change))
                .getErrorMessage();
        assertTrue(error.contains("\"mqctl config set maxMessageSize VALUE --cluster c\""), error);

        broker.receive();
        assertEquals(1500, broker.store.getMaxMessageSize());
    }

    @Test
    void centralNameServersPrecedeTheOption() throws IOException {
        Broker broker = new Broker("-n", "option:1");
        broker.receive("namesrvAddr=a:1;b:2");
        assertEquals("a:1;b:2", broker.settings.broker().getNamesrvAddr());
        assertEquals("a:1;b:2", new Broker("-n", "option:1").settings.broker().getNamesrvAddr());

        broker.receive();
        assertEquals("option:1", broker.settings.broker().getNamesrvAddr());
    }

    @Test
    void theOnlyListOfNameServersIsRemovedByARestart() throws IOException {
        Broker broker = new Broker();
        broker.receive("namesrvAddr=a:1");

        assertEquals(List.of("namesrvAddr"), broker.receive().getPendingRestartList());
        assertEquals("a:1", broker.settings.broker().getNamesrvAddr());
    }

    @Test
    void aProxyInTheProcessNeedsARestartForNewNameServers() throws IOException {
        Broker broker = new Broker("-n", "a:1", "--enable-proxy");

        assertEquals(List.of("namesrvAddr"), broker.receive("namesrvAddr=b:2").getPendingRestartList());
        assertEquals("b:2", broker.settings.broker().getNamesrvAddr());
    }

    @Test
    void theOriginsNameEachSourceAndTheLinesThatARemovalOfTheAgentNeeds() {
        BrokerArguments arguments = BrokerArguments.parse("-c", file.toString(), "-n", "a:1");
        CentralOverlay overlay = CentralOverlay.of(
                BrokerSettings.read(arguments), central("maxMessageSize=2000", "flushDiskType=ASYNC_FLUSH"));

        assertEquals(
                List.of(
                        "flushDiskType=ASYNC_FLUSH is a central setting (--cluster c), set by alice at 1970-01-01T00:00:01Z",
                        "maxMessageSize=2000 is a central setting (--cluster c), set by alice at 1970-01-01T00:00:01Z",
                        "namesrvAddr comes from the option -n",
                        "these keys come from " + file + ": brokerClusterName, brokerName, controllerAddr,"
                                + " enableControllerMode, rocketmqHome, storePathRootDir",
                        "all other keys have their defaults"),
                overlay.origins(arguments));
        assertEquals(
                List.of(
                        "allAckInSyncStateSet = true",
                        "cleanFileForciblyEnable = false",
                        "flushDiskType = ASYNC_FLUSH",
                        "maxMessageSize = 2000"),
                overlay.missingWithoutAgent());
    }

    private void append(String line) throws IOException {
        Files.writeString(file, Files.readString(file) + line + "\n");
    }

    private CentralSettings central(String... lines) {
        CentralSettings.Builder central = CentralSettings.newBuilder().setRevision(++revision);
        for (String line : lines) {
            String[] sides = line.split("=", 2);
            central.addSettings(CentralSetting.newBuilder()
                    .setKey(sides[0])
                    .setValue(sides[1])
                    .setScope(GroupName.newBuilder().setCluster("c"))
                    .setAuthor("alice")
                    .setAuthenticated(true)
                    .setAtWallMs(1_234));
        }
        return central.build();
    }

    /** Has started without controllers. The test runs the rounds of its job. */
    private final class Broker {
        private final Set<String> changed = new TreeSet<>();
        private final CentralSettingsFile copy;
        private final BrokerSettings settings;
        private final AgentStoreConfig store;
        private final WrittenConfiguration configuration;
        private final CentralSettingsFollower follower;

        Broker(String... options) throws IOException {
            List<String> words = new ArrayList<>(List.of("-c", file.toString()));
            words.addAll(List.of(options));
            BrokerArguments arguments = BrokerArguments.parse(words.toArray(String[]::new));
            BrokerSettings ofFile = BrokerSettings.read(arguments);
            copy = CentralSettingsFile.of(ofFile);
            CentralOverlay overlay = CentralOverlay.of(ofFile, copy.read());
            settings = overlay.settings();
            store = settings.store();
            configuration = WrittenConfiguration.of(overlay, arguments.proxy(), changed::addAll);
            follower = new CentralSettingsFollower(configuration, copy, overlay.central(), new JobScope());
        }

        SettingsReport receive(String... lines) throws IOException {
            follower.onSettings(central(lines));
            follower.catchUp();
            return follower.report();
        }

        List<String> printed() {
            return settings.lines(BrokerArguments.Print.ALL).stream()
                    .filter(line -> !line.startsWith("#") && !line.contains(" = "))
                    .toList();
        }
    }
}
