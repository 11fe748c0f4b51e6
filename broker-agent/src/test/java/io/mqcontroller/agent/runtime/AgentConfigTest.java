package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.AddressList;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.LeaseMode;
import io.mqcontroller.raft.compatibility.KeyTables;
import io.mqcontroller.shared.broker.BrokerConf;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentConfigTest {
    private static final AgentConfig.Host HOST =
            new AgentConfig.Host("c", "b", "10.0.0.1:10911", "10.0.0.1:10912", Path.of("brokerIdentity"));

    @Test
    void defaultsAreRocketMqsAndALeaseOfTwoSeconds() {
        AgentConfig config = AgentConfig.of(HOST, properties(Map.of("controllerAddr", "h1:9878; h2:9878;")));
        assertEquals(List.of("h1:9878", "h2:9878"), config.get(AgentKeys.CONTROLLERS));
        assertEquals(2_000, config.settings().leaseMs());
        assertEquals(500, config.settings().heartbeatIntervalMs());
        assertEquals(
                35_000,
                config.get(AgentKeys.RELAY_SENDS_AT_STOP_MS),
                "longer than producers take to find a new master");
    }

    @Test
    void passingSendsOnAtTheStopCanBeTurnedOff() {
        AgentConfig config =
                AgentConfig.of(HOST, properties(Map.of("controllerAddr", "h:1", "relaySendsAtStopMillis", "0")));
        assertEquals(0, config.get(AgentKeys.RELAY_SENDS_AT_STOP_MS));
    }

    @Test
    void aZoneIsANameAndNeedNotBeGiven() {
        assertEquals(
                "",
                AgentConfig.of(HOST, properties(Map.of("controllerAddr", "h:1")))
                        .textOrEmpty(AgentKeys.ZONE));
        Map<String, String> given = Map.of("controllerAddr", "h:1", "brokerZone", " eu-central-1a ");
        assertEquals("eu-central-1a", AgentConfig.of(HOST, properties(given)).textOrEmpty(AgentKeys.ZONE));
        assertEquals(
                1,
                AgentConfig.mistakes(properties(Map.of("controllerAddr", "h:1", "brokerZone", "rack 1")))
                        .size());
    }

    @Test
    void probesAndTheServiceAreOffUnlessConfigured() {
        AgentConfig config = AgentConfig.withoutHost(properties(Map.of("controllerAddr", "h:1")));
        assertEquals(0, config.get(AgentKeys.PROBE_PORT));
        assertEquals(Optional.empty(), config.masterService());
    }

    @ParameterizedTest
    @CsvSource({
        "masterService, ''",
        "masterService, ../secrets",
        "masterServiceAddress, tcp://a:10911",
        "masterServiceAddress, a:70000",
        "brokerIP1, a-0.pods",
        "masterAddress, 10.0.0.100"
    })
    void aServiceThatCannotWorkIsRejected(String key, String value) {
        Properties keys = properties(
                Map.of("controllerAddr", "h:1", "masterService", "a", "masterServiceAddress", "a.ns.svc:10911"));
        assertEquals(List.of(), AgentConfig.mistakes(keys));
        keys.setProperty(key, value);
        String error = AgentConfig.mistakes(keys).get(0);
        assertTrue(error.contains(key), error);
    }

    @Test
    void rocketMqsNamesAreUnderstood() {
        AgentSettings settings = AgentConfig.of(
                        HOST,
                        properties(Map.of(
                                "controllerAddr", "h:1",
                                "brokerHeartbeatInterval", "200",
                                "controllerHeartBeatTimeoutMills", "10000",
                                "brokerElectionPriority", "3",
                                "asyncLearner", "true",
                                "masterLeaseMillis", "1500",
                                "masterLeaseMode", "Strict",
                                "haMaxTimeSlaveNotCatchup", "4000",
                                "syncBrokerMetadataPeriod", "700",
                                "checkSyncStateSetPeriod", "800")))
                .settings();
        assertEquals(200, settings.heartbeatIntervalMs());
        assertEquals(10_000, settings.heartbeatTimeoutMs());
        assertEquals(3, settings.get(AgentKeys.PRIORITY));
        assertEquals(true, settings.get(AgentKeys.LEARNER));
        assertEquals(1_500, settings.leaseMs());
        assertEquals(LeaseMode.STRICT, settings.leaseMode());
        assertEquals(4_000, settings.get(AgentKeys.MAX_CATCH_UP_MS));
        assertEquals(700, settings.get(AgentKeys.GROUP_POLL_MS));
        assertEquals(800, settings.get(AgentKeys.SET_RETRY_MS));
    }

    @Test
    void aShortLeaseTakesItsHeartbeatAndTimeoutWithIt() {
        AgentSettings settings = AgentConfig.of(
                        HOST, properties(Map.of("controllerAddr", "h:1", "masterLeaseMillis", "400")))
                .settings();
        assertEquals(100, settings.heartbeatIntervalMs());
        assertEquals(400, settings.heartbeatTimeoutMs());
    }

    @Test
    void aHeartbeatThatIsTooSlowForTheLeaseIsMadeFasterAndSaid() {
        AgentConfig config =
                AgentConfig.of(HOST, properties(Map.of("controllerAddr", "h:1", "brokerHeartbeatInterval", "1000")));
        assertEquals(666, config.settings().heartbeatIntervalMs());
        assertEquals(1, config.notices().size());
    }

    @Test
    void theEffectiveValuesIncludeDefaultsAndLimits() {
        Map<String, String> defaults = AgentConfig.effective(properties(Map.of("controllerAddr", "h1:1, h2:1")));
        assertTrue(defaults.keySet().containsAll(AgentKeys.ownNames()), defaults.toString());
        assertEquals("h1:1;h2:1", defaults.get("controllerAddr"));
        assertEquals("safe", defaults.get("masterLeaseMode"));
        assertEquals("2000", defaults.get("controllerHeartBeatTimeoutMills"));
        assertEquals("500", defaults.get("brokerHeartbeatInterval"));

        Map<String, String> limited =
                AgentConfig.effective(properties(Map.of("controllerAddr", "h:1", "brokerHeartbeatInterval", "900")));
        assertEquals("666", limited.get("brokerHeartbeatInterval"));
    }

    /** The second one has a heartbeat interval that is limited to 1000, which the reader takes for RocketMQ's default. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "masterLeaseMillis=3000\nbrokerHeartbeatInterval=2000",
                "masterLeaseMillis=10000\nmasterLeaseMode=Strict\nasyncLearner=TRUE\nbrokerElectionPriority=-1",
                "roleChangeCommand=/bin/sh a\\\\b \\#1\nmasterAddress=192.0.2.100\nbrokerZone=z\nkillFrozenBroker=true"
            })
    void theEffectiveValuesMeanTheSameAsAFile(String lines, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("broker.conf"), "controllerAddr=n0-10.0.0.1:1\n" + lines);
        Properties given = BrokerConf.read(file, Set.of()).properties();
        Map<String, String> effective = AgentConfig.effective(given);

        Files.write(
                file,
                effective.entrySet().stream()
                        .map(entry -> BrokerConf.line(entry.getKey(), entry.getValue()))
                        .toList());
        Properties again = BrokerConf.read(file, Set.of()).properties();

        assertEquals(effective, AgentConfig.effective(again));
        assertEquals(
                AgentConfig.of(HOST, given).settings().heartbeatIntervalMs(),
                AgentConfig.of(HOST, again).settings().heartbeatIntervalMs());
    }

    @Test
    void theTableOfKeysIsThatOfTheCode() throws IOException {
        KeyTables.assertDocumented("keys of the agent", AgentKeys.all());
    }

    @Test
    void theSampleIsRight() throws IOException {
        Properties sample = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of("..", "conf", "broker.conf"))) {
            sample.load(reader);
        }
        assertEquals("true", sample.getProperty("enableControllerMode"));
        assertEquals(List.of(), AgentConfig.mistakes(sample));
        sample.setProperty("masterLeaseMillis", "2s");
        sample.setProperty("controllerAddr", "here");
        assertEquals(2, AgentConfig.mistakes(sample).size());
    }

    @Test
    void allMistakesAreNamedAtOnce() {
        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class,
                () -> AgentConfig.of(
                        HOST,
                        properties(Map.of(
                                "controllerAddr", "h1",
                                "asyncLearner", "yes",
                                "masterLeaseMode", "brave",
                                "masterLeaseMillis", "3"))));
        assertEquals("""
                masterLeaseMillis must be from 300 to 60000 ms, not "3"
                masterLeaseMode must be safe, available or strict, not "brave"
                controllerAddr must be the host:port of each controller, separated by semicolons, not "h1"
                asyncLearner must be true or false, not "yes\"""", refused.getMessage());
    }

    @Test
    void aVirtualIpThatCannotWorkIsAnError() {
        List<String> errors = AgentConfig.mistakes(properties(
                Map.of("controllerAddr", "h:1", "masterAddress", "192.0.2.100", "bindAddress", "192.0.2.1")));
        assertTrue(errors.stream().anyMatch(error -> error.contains("bindAddress=192.0.2.1")), errors.toString());
    }

    @Test
    void aMisspeltKeyIsNamed() {
        assertEquals(
                List.of("masterLeasMode is not a key; did you mean masterLeaseMode?"),
                AgentConfig.mistakes(properties(Map.of("controllerAddr", "h:1", "masterLeasMode", "strict"))));
    }

    @Test
    void allControllersAreFoundWhateverPartsThem() {
        for (String text : List.of(
                "10.0.0.1:9877;10.0.0.2:9877",
                "10.0.0.1:9877, 10.0.0.2:9877",
                "10.0.0.1:9877；10.0.0.2:9877",
                "n0-10.0.0.1:9877;n1-10.0.0.2:9877")) {
            assertEquals(List.of("10.0.0.1:9877", "10.0.0.2:9877"), AddressList.parse(text), text);
        }
        assertEquals(List.of("my-host:9877"), AddressList.parse("my-host:9877"));
    }

    @Test
    void withoutControllersNothingStarts() {
        IllegalArgumentException refused =
                assertThrows(IllegalArgumentException.class, () -> AgentConfig.of(HOST, new Properties()));
        assertEquals("controllerAddr is missing: host:port, separated by semicolons", refused.getMessage());
    }

    private static Properties properties(Map<String, String> values) {
        Properties properties = new Properties();
        properties.putAll(values);
        return properties;
    }
}
