package io.mqcontroller.agent.rocketmq.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the shipped {@code conf/broker-safe.conf}, in which a misspelt key would silently have no effect. */
class RecommendedSettingsTest {
    private static final Path FILE = Path.of("..", "conf", "broker-safe.conf");

    @Test
    void theAgentReadsEveryKeyAsWritten(@TempDir Path folder) throws IOException {
        // In place of ROCKETMQ_HOME.
        Path file = Files.writeString(
                folder.resolve("broker.conf"), Files.readString(FILE) + "rocketmqHome = /opt/rocketmq\n");

        BrokerSettings settings = BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));

        assertEquals(List.of(), settings.notices());
        assertTrue(settings.store().wantsAllInSync());
        assertEquals(FlushDiskType.SYNC_FLUSH, settings.store().getFlushDiskType());
        assertEquals(2, settings.store().getMinInSyncReplicas());
        assertFalse(settings.store().isCleanFileForciblyEnable());
    }
}
