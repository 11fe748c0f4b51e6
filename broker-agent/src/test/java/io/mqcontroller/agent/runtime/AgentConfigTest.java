package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.LeaseMode;
import io.mqcontroller.proto.config.BrokerConf;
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
        assertEquals(List.of("h1:9878", "h2:9878"), config.controllers());
        assertEquals(AgentSettings.defaults("c", "b", "10.0.0.1:10911", "10.0.0.1:10912"), config.settings());
        assertEquals(35_000, config.relaySendsAtStopMs(), "longer than producers take to find a new master");
    }

    @Test
    void passingSendsOnAtTheStopCanBeTurnedOff() {
        AgentConfig config =
                AgentConfig.of(HOST, properties(Map.of("controllerAddr", "h:1", "relaySendsAtStopMillis", "0")));
        assertEquals(0, config.relaySendsAtStopMs());
    }

    @Test
    void aZoneIsANameAndNeedNotBeGiven() {
        assertEquals(
                "",
                AgentConfig.of(HOST, properties(Map.of("controllerAddr", "h:1")))
                        .zone());
        Map<String, String> given = Map.of("controllerAddr", "h:1", "brokerZone", " eu-central-1a ");
        assertEquals("eu-central-1a", AgentConfig.of(HOST, properties(given)).zone());
        assertEquals(
                1,
                AgentConfig.mistakes(properties(Map.of("controllerAddr", "h:1", "brokerZone", "rack 1")))
                        .size());
    }

    @Test
    void probesAndTheServiceAreOffUnlessConfigured() {
        AgentConfig config = AgentConfig.withoutHost(properties(Map.of("controllerAddr", "h:1")));
        assertEquals(0, config.probePort());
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
        assertEquals(3, settings.priority());
        assertEquals(true, settings.learner());
        assertEquals(1_500, settings.leaseMs());
        assertEquals(LeaseMode.STRICT, settings.leaseMode());
        assertEquals(4_000, settings.haMaxTimeSlaveNotCatchupMs());
        assertEquals(700, settings.syncBrokerMetadataPeriodMs());
        assertEquals(800, settings.checkSyncStateSetPeriodMs());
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
        assertTrue(defaults.keySet().containsAll(AgentConfig.OWN_KEYS), defaults.toString());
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
                AgentConfig.of(HOST, given).settings(),
                AgentConfig.of(HOST, again).settings());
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
        assertEquals(
                """
                controllerAddr must be the host:port of each controller, separated by semicolons, not "h1"
                masterLeaseMillis must be a whole number from 300 to 60000, not "3"
                asyncLearner must be true or false, not "yes"
                masterLeaseMode must be safe, available or strict, not "brave\"""",
                refused.getMessage());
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
        assertEquals(
                "controllerAddr is missing: host:port of each controller, separated by semicolons",
                refused.getMessage());
    }

    private static Properties properties(Map<String, String> values) {
        Properties properties = new Properties();
        properties.putAll(values);
        return properties;
    }
}
