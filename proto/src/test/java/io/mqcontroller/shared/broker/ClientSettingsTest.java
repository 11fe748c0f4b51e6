package io.mqcontroller.shared.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ClientSettingsTest {

    private static final ClientSettings DEFAULTS = ClientSettings.ofFile(key -> null);

    @Test
    void spellingIsNoDifference() {
        Map<String, String> file = Map.of(
                "timerWheelEnable",
                "True ",
                "messageDelayLevel",
                DEFAULTS.get("messageDelayLevel").replace(" ", "  "));
        assertEquals(List.of(), ClientSettings.ofFile(file::get).differencesTo(DEFAULTS));
    }

    @Test
    void aFeatureThatTheOldReleaseLacksMattersOnlyOnTheWayBack() {
        ClientSettings old =
                ClientSettings.ofBroker(key -> key.matches("timer.*|recall.*") ? null : DEFAULTS.get(key), true);

        assertEquals(List.of(), old.differencesTo(DEFAULTS));
        assertEquals(
                List.of(new ClientSettings.Difference("timerWheelEnable", "true", ClientSettings.UNSUPPORTED)),
                DEFAULTS.differencesTo(old));
    }

    @ParameterizedTest
    @CsvSource({
        "fileReservedTime, 48, 72",
        "maxMessageSize, 4194304, 16777216",
        "defaultTopicQueueNums, 4, 8",
        "longPollingEnable, false, true",
        "enablePropertyFilter, false, true",
        "rejectTransactionMessage, true, false"
    })
    void onlyTheDirectionInWhichClientsLoseIsADifference(String key, String less, String more) {
        assertEquals(List.of(), with(key, less).differencesTo(with(key, more)));
        assertEquals(
                List.of(new ClientSettings.Difference(key, more, less)),
                with(key, more).differencesTo(with(key, less)));
    }

    @ParameterizedTest
    @CsvSource({"timerPrecisionMs, 100, 1000", "enableRetryTopicV2, false, true", "fileReservedTime, 48, 72h"})
    void otherChangesDifferInBothDirections(String key, String one, String other) {
        assertEquals(1, with(key, one).differencesTo(with(key, other)).size());
        assertEquals(1, with(key, other).differencesTo(with(key, one)).size());
    }

    @Test
    void thePermissionDoesNotCountWhenClientsMove() {
        assertEquals(List.of(), with("brokerPermission", "4").differencesTo(with("brokerPermission", "6")));
        assertEquals(List.of(), with("brokerPermission", "6").differencesTo(DEFAULTS));
    }

    private static ClientSettings with(String key, String value) {
        return ClientSettings.ofFile(Map.of(key, value)::get);
    }

    @Test
    void theKindOfAclDependsOnTheRelease() {
        Map<String, String> values = Map.of("aclEnable", "true");

        assertEquals("1.0", ClientSettings.ofBroker(values::get, true).get(ClientSettings.ACL));
        assertEquals("none", ClientSettings.ofBroker(values::get, false).get(ClientSettings.ACL));
        assertEquals(
                "2.0 without authorization",
                ClientSettings.ofFile(Map.of("authenticationEnabled", "true")::get)
                        .get(ClientSettings.ACL));
    }
}
