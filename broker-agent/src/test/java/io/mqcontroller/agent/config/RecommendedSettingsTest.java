package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the shipped broker files, in which a misspelt key would silently have no effect. */
class RecommendedSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"broker.conf", "broker-safe.conf", "compose/broker.conf"})
    void theAgentReadsEveryKeyAsWritten(String name, @TempDir Path folder) throws IOException {
        // In place of ROCKETMQ_HOME.
        Path file = Files.writeString(
                folder.resolve("broker.conf"),
                Files.readString(Path.of("../conf", name)) + "rocketmqHome = /opt/rocketmq\n");

        BrokerSettings settings = BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));

        assertEquals(List.of(), settings.notices());
        assertTrue(settings.store().wantsAllInSync());
        assertEquals(FlushDiskType.SYNC_FLUSH, settings.store().getFlushDiskType());
        assertFalse(settings.store().isCleanFileForciblyEnable());
    }
}
