package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Properties;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@link AgentStoreConfig} combines the broker's keys with its group's minimum. */
@NullMarked
class StoreMinimumTest {

    private final AgentStoreConfig store = new AgentStoreConfig();

    private void write(String lines) {
        Properties keys = new Properties();
        for (String line : lines.split(" ", -1)) {
            keys.setProperty(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        MixAll.properties2Object(keys, store);
    }

    private void assertEnforces(int minimum) {
        assertEquals(minimum, store.getMinInSyncReplicas());
        assertEquals(Integer.toString(minimum), MixAll.object2Properties(store).getProperty("minInSyncReplicas"));
    }

    @ParameterizedTest
    @CsvSource({
        "allAckInSyncStateSet=true, 1, 2",
        "allAckInSyncStateSet=true minInSyncReplicas=1, 1, 1",
        "allAckInSyncStateSet=true minInSyncReplicas=3, 3, 3",
        "allAckInSyncStateSet=true inSyncReplicas=1, 1, 2",
        "allAckInSyncStateSet=true inSyncReplicas=2, 2, 2",
        "allAckInSyncStateSet=true inSyncReplicas=3 minInSyncReplicas=1, 1, 1",
        "allAckInSyncStateSet=false, 1, 1",
        "allAckInSyncStateSet=false inSyncReplicas=2, 1, 1",
        "allAckInSyncStateSet=false minInSyncReplicas=2, 2, 2"
    })
    void onlyAnUnsetMinimumUnderAllAckFollowsTheGroup(String lines, int inPair, int inThree) {
        write(lines);
        assertEnforces(inPair);
        store.useGroupMinimum(2);
        assertEnforces(inThree);
        store.useGroupMinimum(1);
        assertEnforces(inPair);
    }

    @Test
    void changesAtRunTimeApplyImmediately() {
        write("allAckInSyncStateSet=false");
        store.useGroupMinimum(2);

        write("allAckInSyncStateSet=true");
        assertEnforces(2);
        assertFalse(store.isMinimumWritten());

        write("minInSyncReplicas=1");
        assertEnforces(1);
        assertTrue(store.isMinimumWritten());
    }
}
