package io.mqcontroller.controller.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader.Loaded;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigLoaderTest {
    private static final String ONE_OF_THREE = """
            controllerDLegerGroup = group1
            controllerDLegerPeers = n0-127.0.0.1:9877;n1-127.0.0.1:9878;n2-127.0.0.1:9879
            controllerDLegerSelfId = n1
            """;

    @TempDir
    Path folder;

    @Test
    void aFileOfApachesControllerWorksUnchanged() throws Exception {
        Loaded loaded = load("""
                enableControllerInNamesrv = true
                controllerDLegerGroup = group1
                controllerDLegerPeers = n0-127.0.0.1:9877;n1-127.0.0.1:9878;n2-127.0.0.1:9879
                controllerDLegerSelfId = n0
                controllerStorePath = /home/admin/DledgerController
                enableElectUncleanMaster = false
                notifyBrokerRoleChanged = true
                scanNotActiveBrokerInterval=5000
                listenPort=19876
                """);

        assertEquals("group1", loaded.config().cluster());
        assertEquals(new NodeId("n0"), loaded.config().self());
        assertEquals(
                List.of("127.0.0.1:9877", "127.0.0.1:9878", "127.0.0.1:9879"),
                loaded.config().members().values().stream()
                        .map(HostPort::toString)
                        .toList());
        assertEquals(Path.of("/home/admin/DledgerController"), loaded.config().store());

        assertFalse(loaded.live().enableElectUncleanMaster());
        assertTrue(loaded.live().notifyBrokerRoleChanged());
        assertEquals(1, loaded.notices().size(), "one line for all keys without meaning");
        for (String key : List.of("enableControllerInNamesrv", "scanNotActiveBrokerInterval", "listenPort")) {
            assertTrue(
                    loaded.notices().get(0).toString().contains(key),
                    loaded.notices().get(0).toString());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a, a, , n1",
        "localhost, 127.0.0.2, , n1",
        "a, b, , ''",
        "a, a, n0/raft, n1",
        "a, a, dledger-n1, n1",
        "a, a, raft, ''",
        "a, a, history, ''",
        "a, b, n1/raft, n1",
        "a, a, raft n1/raft, n1",
        "a, b, raft n1/raft, ''"
    })
    void controllersOnOneMachineGetTheirOwnDefaultStoresUnlessOneExists(
            String host0, String host1, String existing, String chosen) throws Exception {
        Path common = folder.resolve("DLedgerController");
        for (String entry : existing == null ? new String[0] : existing.split(" ", -1)) {
            Files.createDirectories(common.resolve(entry));
        }
        Path file = file("controllerDLegerGroup=g\ncontrollerDLegerSelfId=n1\ncontrollerDLegerPeers=n0-" + host0
                + ":1;n1-" + host1 + ":2");

        assertEquals(
                common.resolve(chosen),
                ConfigLoader.loadWithoutTls(file, Map.of(), folder.toString()).store());
    }

    @Test
    void defaultsAreThoseOfTheDocuments() throws Exception {
        Loaded loaded = load(ONE_OF_THREE);

        assertEquals(
                Path.of("/home/of/user/DLedgerController/n1"), loaded.config().store());
        assertEquals("0.0.0.0", loaded.config().get(Settings.HTTP_HOST));
        assertEquals(9881, loaded.config().get(Settings.HTTP_PORT));
        assertEquals(
                List.of("/livez", "/readyz", "/healthz", "/metrics"),
                loaded.config().get(Settings.HTTP_FREE));
        assertEquals(120_000, loaded.config().get(Settings.IDLE_TIMEOUT_MS));
        assertEquals(100, loaded.config().get(Settings.HEARTBEAT_INTERVAL));
        assertEquals(64L << 20, loaded.config().get(Settings.DISK_RESERVE_BYTES));
        assertEquals(loaded.config().members(), loaded.config().advertised());
        assertEquals(50, loaded.config().get(Settings.LOSS_GRACE));
    }

    @Test
    void controllersThatWouldDecideDifferentlyHaveDifferentChecksums() throws Exception {
        long usual = load(ONE_OF_THREE).live().decisiveValuesChecksum();
        for (String line : List.of("flappingBackoffMaxSeconds=1", "controllerZones=n0:a", "masterLeaseMillis=3000")) {
            assertNotEquals(usual, load(ONE_OF_THREE + line).live().decisiveValuesChecksum(), line);
        }
        assertEquals(usual, load(ONE_OF_THREE + "httpListenPort=1234").live().decisiveValuesChecksum());
    }

    @Test
    void anEmptyStoreIsOfANewClusterUnlessTheFileSaysThatItJoinsOne() throws Exception {
        assertFalse(load(ONE_OF_THREE).config().joins());
        assertFalse(load(ONE_OF_THREE + "controllerInitialClusterState=new\n")
                .config()
                .joins());
        assertTrue(load(ONE_OF_THREE + "controllerInitialClusterState=existing\n")
                .config()
                .joins());
    }

    @Test
    void theSpellingDLedgerIsUnderstood() throws Exception {
        Loaded loaded = load(ONE_OF_THREE.replace("DLeger", "DLedger"));

        assertEquals(new NodeId("n1"), loaded.config().self());
    }

    @Test
    void bothSpellingsAtOnceAreAMistake() {
        assertMistakes(ONE_OF_THREE + "controllerDLedgerGroup=group2\n", "controllerDLegerGroup is given twice");
    }

    @Test
    void oneKeyTwiceInAFileIsAMistake() {
        assertMistakes(ONE_OF_THREE + "httpListenPort=1000\nhttpListenPort=1001\n", "httpListenPort is given twice");
    }

    @Test
    void anUnknownKeyIsRefusedWithTheNearestName() {
        assertMistakes(
                ONE_OF_THREE + "enableElectUncleanMasters=true\nhttpPort=9990\n",
                "did you mean enableElectUncleanMaster?",
                "did you mean httpListenPort?");
    }

    @Test
    void aKeyUnlikeOursIsNamedAndSetsNothing() throws Exception {
        Loaded loaded = load(ONE_OF_THREE + "controllerPort=9878\nbrokerName=broker-a\n");

        assertTrue(loaded.notices().toString().contains("event=config_key_unknown key=\"controllerPort\""));
        assertTrue(loaded.notices().toString().contains("config_keys_without_meaning keys=\"brokerName\""));
    }

    @Test
    void aKeyWithoutAValueIsNotGiven() throws Exception {
        Loaded loaded = load(ONE_OF_THREE + "controllerStorePath=\nconfigBlackList=\n");

        assertEquals(
                Path.of("/home/of/user/DLedgerController/n1"), loaded.config().store());
        assertMistakes(ONE_OF_THREE.replace("SelfId = n1", "SelfId ="), "controllerDLegerSelfId is missing");
    }

    @Test
    void valuesAreReadAsPeopleTypeThem() throws Exception {
        Loaded loaded = load("""
                ControllerDlegerGroup = "group1"
                controllerDLegerPeers = n0-127.0.0.1:9877, n1-127.0.0.1:9878；n2-127.0.0.1：9879
                controllerDLegerSelfId = 'n1'   # this one
                controllerStorePath = ~/store
                enableElectUncleanMaster = True
                """);

        assertEquals(load(ONE_OF_THREE).config().members(), loaded.config().members());
        assertEquals(new NodeId("n1"), loaded.config().self());
        assertEquals(Path.of("/home/of/user/store"), loaded.config().store());
        assertTrue(loaded.live().enableElectUncleanMaster());
    }

    @Test
    void membersOfJRaftAreImported() throws Exception {
        String jRaft = """
                controllerType=jRaft
                jRaftGroupId=jRaft-Controller
                jRaftServerId=10.0.0.2:9880
                jRaftInitConf=10.0.0.1:9880,10.0.0.2:9880,10.0.0.3:9880
                jRaftControllerRPCAddr=10.0.0.1:9770,10.0.0.2:9770,10.0.0.3:9770
                controllerStorePath=/data/store
                """;
        assertMistakes(jRaft, "uses jRaft keys to name the members", "mqctl config import");

        Path file = Files.writeString(folder.resolve("jraft.conf"), jRaft);
        assertEquals(
                Map.of(
                        "controllerDLegerGroup", "jRaft-Controller",
                        "controllerDLegerPeers", "n0-10.0.0.1:9770;n1-10.0.0.2:9770;n2-10.0.0.3:9770",
                        "controllerDLegerSelfId", "n1",
                        "controllerStorePath", "/data/store"),
                ConfigImport.of(file));
    }

    @Test
    void aVariableThatIsNotFilledInIsNoFolder() throws Exception {
        assertEquals(
                Path.of("/home/of/user/store"),
                load(ONE_OF_THREE + "controllerStorePath=$HOME/store\n")
                        .config()
                        .store());
        assertMistakes(ONE_OF_THREE + "controllerStorePath=${DATA}/store\n", "contains an unknown variable");
    }

    @Test
    void placeholdersAndImpossibleHostsAreRejected() {
        assertMistakes(ONE_OF_THREE + "controllerStorePath=/data/{{ id }}\n", "the unfilled placeholder {{ id }}");
        assertMistakes(ONE_OF_THREE + "controllerAdvertisedPeers=n1-<host>:9877\n", "the unfilled placeholder <host>");
        assertMistakes(
                ONE_OF_THREE + "controllerAdvertisedPeers=n1-10.0.0.300:9877\n",
                "must be an IP address or a host name");
    }

    @Test
    void theEffectiveConfigurationCanBeSavedAndReadAgain() throws Exception {
        Loaded loaded = load(ONE_OF_THREE + "httpListenPort=1234\n");

        ControllerConfig again = load(loaded.live().explained()).config();
        assertEquals(loaded.config().access(), again.access());
        Settings.ALL.forEach(key ->
                assertEquals(loaded.config().values().find(key), again.values().find(key), key.name()));
        assertFalse(again.values().isGiven(Settings.FIRST_ELECTION_WAIT_MS));
    }

    @Test
    void allMistakesAreReportedAtOnce() {
        assertMistakes(
                """
                controllerDLegerGroup = two words
                controllerDLegerPeers = n0-127.0.0.1;n1-127.0.0.1:9878
                enableElectUncleanMaster = yes
                raftElectionTimeoutMs = soon
                brokerConnectionLossGraceMs = -1
                """,
                "controllerDLegerGroup=two words",
                "member \"n0-127.0.0.1\"",
                "enableElectUncleanMaster=yes",
                "must be true or false",
                "raftElectionTimeoutMs=soon",
                "brokerConnectionLossGraceMs=-1",
                "must be from 0 to 60000 ms",
                "controllerDLegerSelfId is missing");
    }

    @Test
    void valuesThatDoNotGoTogetherAreReportedBesideValuesThatAreWrong() {
        assertMistakes(
                ONE_OF_THREE.replace("SelfId = n1", "SelfId = n7") + "enableElectUncleanMaster=nein\n",
                "controllerDLegerSelfId=n7: must be one of the ids",
                "must be true or false");
        assertMistakes(
                ONE_OF_THREE + "raftHeartbeatIntervalMs=500\nhttpListenPort=http\n",
                "must be at most a third",
                "httpListenPort=http");
    }

    @Test
    void peersThatShareAnIdOrAnAddressAreRefused() {
        assertMistakes(ONE_OF_THREE.replace("n2-127.0.0.1:9879", "n1-127.0.0.1:9879"), "id n1 is given twice");
        assertMistakes(
                ONE_OF_THREE.replace("n2-127.0.0.1:9879", "n2-127.0.0.1:9878"),
                "address 127.0.0.1:9878 is given to two members");
    }

    @Test
    void selfMustBeOneOfThePeers() {
        assertMistakes(
                ONE_OF_THREE.replace("SelfId = n1", "SelfId = n9"), "must be one of the ids in controllerDLegerPeers");
    }

    @Test
    void heartbeatsMustLeaveRoomForTwoLostOnes() {
        assertMistakes(
                ONE_OF_THREE + "raftElectionTimeoutMs=300\nraftHeartbeatIntervalMs=101\n",
                "raftHeartbeatIntervalMs=101: must be at most a third of raftElectionTimeoutMs=300");
    }

    @Test
    void aLoopbackAddressIsNotToldToBrokersOfAClusterOnSeveralMachines() {
        String peers = "n0-10.0.0.1:9877;n1-10.0.0.2:9877;n2-10.0.0.3:9877";
        String severalMachines =
                "controllerDLegerGroup=g\ncontrollerDLegerSelfId=n1\ncontrollerDLegerPeers=" + peers + "\n";
        assertMistakes(
                severalMachines.replace("10.0.0.2", "127.0.0.1"),
                "controllerDLegerPeers: n1-127.0.0.1:9877 is unreachable for brokers on other machines");
        assertMistakes(
                severalMachines + "controllerAdvertisedPeers=" + peers.replace("10.0.0.3", "localhost") + "\n",
                "controllerAdvertisedPeers: n2-localhost:9877 is unreachable");
        assertMistakes(
                severalMachines + "controllerAdvertisedPeers=n0-10.0.0.1:9877\n",
                "controllerAdvertisedPeers: must name the same ids");
    }

    @Test
    void zonesNameEachControllerOnce() {
        assertMistakes(ONE_OF_THREE + "controllerZones=n0:a;zone-b\n", "must be id:zone");
        assertMistakes(ONE_OF_THREE + "controllerZones=n0:a; n0:b\n", "id n0 is given twice");
    }

    @Test
    void anAddressToListenOnIsNoAddressToDial() {
        assertMistakes(ONE_OF_THREE.replace("n1-127.0.0.1", "n1-0.0.0.0"), "is a wildcard address");
    }

    @Test
    void httpNeedsAPortOfItsOwn() {
        assertMistakes(ONE_OF_THREE + "httpListenPort=9878\n", "httpListenPort=9878");
        assertMistakes(ONE_OF_THREE + "httpListenPort=9877\n", "httpListenPort=9877: is already the port of n0");
    }

    @Test
    void controllersOnOneMachineHaveAnHttpPortEachWithoutAKeyForIt() throws Exception {
        List<String> ids = List.of("n0", "n1", "n2");
        for (int i = 0; i < ids.size(); i++) {
            Loaded loaded = load(ONE_OF_THREE.replace("SelfId = n1", "SelfId = " + ids.get(i)));
            assertEquals(9880 + i, loaded.config().get(Settings.HTTP_PORT));
        }
        assertTrue(
                load(ONE_OF_THREE).live().explained().contains("# derived from controllerDLegerPeers"),
                load(ONE_OF_THREE).live().explained());
        assertEquals(9880, load(ONE_OF_THREE + "httpListenPort=9880\n").config().get(Settings.HTTP_PORT));
        assertEquals(
                9880,
                load(ONE_OF_THREE.replace("n1-127.0.0.1", "n1-127.0.0.2"))
                        .config()
                        .get(Settings.HTTP_PORT));
    }

    @Test
    void hostNamesMayHaveDashesAndIpv6AddressesStandInBrackets() throws Exception {
        Loaded loaded = load("""
                controllerDLegerGroup = g
                controllerDLegerPeers = n0-mq-controller-0.mq-controller:9877; n1-[fd00::1]:9877
                controllerDLegerSelfId = n1
                """);

        assertEquals(
                "mq-controller-0.mq-controller",
                loaded.config().members().get(new NodeId("n0")).host());
        assertEquals("fd00::1", loaded.config().members().get(new NodeId("n1")).host());
    }

    @Test
    void theEnvironmentWinsOverTheFile() throws Exception {
        Loaded loaded = ConfigLoader.load(
                Optional.of(file(ONE_OF_THREE)),
                Map.of(
                        "MQCONTROLLER_CONTROLLERDLEGERSELFID", "n2",
                        "MQCONTROLLER_httpListenPort", "1234",
                        "MQCONTROLLER_SERVICE_HOST", "10.1.2.3",
                        "PATH", "/bin"),
                "/home/of/user");

        assertEquals(new NodeId("n2"), loaded.config().self());
        assertEquals(1234, loaded.config().get(Settings.HTTP_PORT));
        assertEquals(1, loaded.notices().size());
        assertTrue(loaded.notices().get(0).toString().contains("MQCONTROLLER_SERVICE_HOST"));
    }

    @Test
    void theEffectiveConfigurationSaysWhereEachValueCameFrom() throws Exception {
        Loaded loaded = ConfigLoader.load(
                Optional.of(file(ONE_OF_THREE)), Map.of("MQCONTROLLER_HTTPLISTENPORT", "1234"), "/home/of/user");

        String text = loaded.live().explained();
        assertTrue(text.matches("(?s).*controllerDLegerSelfId=n1 +# file [^\n]*controller.conf\n.*"), text);
        assertTrue(text.matches("(?s).*httpListenPort=1234 +# environment MQCONTROLLER_HTTPLISTENPORT\n.*"), text);
        assertTrue(text.matches("(?s).*raftElectionTimeoutMs=1000 +# default\n.*"), text);
    }

    /** {@code mqctl cert} reads who the members are, to make the files that the configuration already names. */
    @Test
    void theMembersAreKnownBeforeTheirCertificatesAre() throws Exception {
        String text = ONE_OF_THREE + "tls.config.file=" + folder.resolve("not-yet") + "\n";
        assertMistakes(text, "not-yet: there is no such file");
        Path file = Files.writeString(folder.resolve("early.conf"), text);
        assertEquals(
                3,
                ConfigLoader.loadWithoutTls(file, Map.of(), "/nowhere")
                        .members()
                        .size());
    }

    /** Whoever changed one of them would believe that it counts. */
    @Test
    void twoPlacesThatContradictEachOtherAboutTlsStopTheStart() throws Exception {
        Path tls = Files.writeString(folder.resolve("tls.properties"), "tls.server.mode=enforcing\ntls.enable=true\n");
        String file = ONE_OF_THREE + "tls.config.file=" + tls + "\n";
        assertEquals(TlsSettings.Mode.ENFORCING, load(file).tls().read().mode());
        assertMistakes(
                file + "tls.server.mode=Permissive\n",
                "tls.server.mode is Permissive in file ",
                "and enforcing in file " + tls + ": set it in only one place");
        assertMistakes(ONE_OF_THREE + "tls.server.mode=strict\n", "must be disabled, permissive or enforcing");
        assertMistakes(ONE_OF_THREE + "tls.server.certPath=/c.pem\n", "tls.server.keyPath is missing");
        assertMistakes(
                ONE_OF_THREE + "initAuthenticationUser={\"username\":\"rocketmq2\",\"password\":\"12345678\"}\n",
                "which is public");
    }

    @Test
    void aMissingFileIsSaidAsSuch() {
        InvalidConfigException e = assertThrows(
                InvalidConfigException.class,
                () -> ConfigLoader.load(Optional.of(folder.resolve("absent.conf")), Map.of(), "/home"));

        assertTrue(e.mistakes().get(0).contains("absent.conf: cannot be read"), e.getMessage());
        assertEquals(1, e.mistakes().size(), e.getMessage());
    }

    @Test
    void everyKeyHasADocument() {
        for (Setting<?> setting : Settings.ALL) {
            assertFalse(setting.doc().isBlank(), setting.name());
            assertFalse(RocketMqKeys.contains(setting.name()), setting.name() + " has a meaning or has none");
        }
    }

    private void assertMistakes(String text, String... expected) {
        InvalidConfigException e = assertThrows(InvalidConfigException.class, () -> load(text));
        for (String part : expected) {
            assertTrue(e.getMessage().contains(part), () -> part + " is not in: " + e.getMessage());
        }
    }

    @Test
    void aWrittenDefaultCanBeToldFromAnUnsetKey() throws Exception {
        assertFalse(load(ONE_OF_THREE).config().values().isGiven(Settings.FIRST_ELECTION_WAIT_MS));
        assertTrue(load(ONE_OF_THREE + "firstElectionWaitSeconds = 30")
                .config()
                .values()
                .isGiven(Settings.FIRST_ELECTION_WAIT_MS));
    }

    private Loaded load(String text) throws IOException, InvalidConfigException {
        return ConfigLoader.load(Optional.of(file(text)), Map.of(), "/home/of/user");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("controller.conf"), text);
    }
}
