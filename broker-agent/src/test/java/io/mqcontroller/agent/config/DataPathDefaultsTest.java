package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.RocketMqRelease;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class DataPathDefaultsTest {
    private static final RocketMqRelease NEW = new RocketMqRelease(5, 5, 0);
    private final Properties file = new Properties();

    @Test
    void codecThreadsStayOnlyInOlderReleases() {
        Map<String, String> withoutThreads = Map.of("haTransferBatchSize", "262144", "appendCkAsync", "true");
        assertEquals("false", DataPathDefaults.beside(file, NEW).get("serverNettyWorkerGroupEnable"));
        assertEquals(withoutThreads, DataPathDefaults.beside(file, new RocketMqRelease(5, 4, 0)));
    }

    @Test
    void theWriteBufferIsEmptiedPromptlyIfSendsWaitForThat() {
        file.setProperty("transientStorePoolEnable", "true");
        assertNull(DataPathDefaults.beside(file, NEW).get("commitCommitLogLeastPages"));

        file.setProperty("allAckInSyncStateSet", "true");
        assertEquals("0", DataPathDefaults.beside(file, NEW).get("commitCommitLogLeastPages"));

        file.setProperty("flushDiskType", "SYNC_FLUSH");
        assertEquals("1", DataPathDefaults.beside(file, NEW).get("commitIntervalCommitLog"));

        file.setProperty("commitIntervalCommitLog", "50");
        assertNull(DataPathDefaults.beside(file, NEW).get("commitIntervalCommitLog"));
    }

    @Test
    void anOlderReleaseKeepsItsCodecThreadsWhateverTheFileSays() {
        file.setProperty("serverNettyWorkerGroupEnable", "false");
        assertTrue(DataPathDefaults.overrule(file, NEW).isEmpty());
        assertTrue(DataPathDefaults.overrule(file, new RocketMqRelease(5, 4, 0)).isPresent());
        assertEquals(Map.of(), file);
    }

    @Test
    void theFileWins() {
        file.setProperty("haTransferBatchSize", "32768");
        file.setProperty("appendCkAsync", "false");
        file.setProperty("serverWorkerThreads", "32");
        assertEquals(Map.of(), DataPathDefaults.beside(file, NEW));
    }
}
