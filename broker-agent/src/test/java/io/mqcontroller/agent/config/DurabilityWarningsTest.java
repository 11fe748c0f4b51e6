package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurabilityWarningsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            allAckInSyncStateSet  | yes        | allAckInSyncStateSet=yes is ignored
            allAckInSyncStateSets | true       | did you mean allAckInSyncStateSet?
            flushDiskType         | SYNC       | using SYNC_FLUSH
            flushDiskTpye         | SYNC_FLUSH | did you mean flushDiskType?
            min.insync.replicas   | 2          | did you mean minInSyncReplicas?
            """)
    void aMisspeltKeyOrValueIsAWarning(String key, String value, String expected) {
        List<String> warnings = warnings(key, value);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains(expected), warnings::toString);
    }

    @ParameterizedTest
    @CsvSource({"allAckInSyncStateSet, TRUE", "flushDiskType, sync-flush", "maxMessageSize, big", "pluginKey, 1"})
    void whatIsUnderstoodOrUnrelatedIsNone(String key, String value) {
        assertEquals(List.of(), warnings(key, value));
    }

    private static List<String> warnings(String key, String value) {
        Properties conf = new Properties();
        conf.setProperty(key, value);
        List<Object> parts = List.of(new AgentStoreConfig());
        TypedValues.settle(conf, parts);
        return DurabilityWarnings.of(conf, Set.of("maxMessageSize"), parts);
    }
}
