package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.shared.broker.BrokerDefaults;
import java.util.List;
import java.util.Properties;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedValuesTest {
    private final MessageStoreConfig store = new MessageStoreConfig();
    private final Properties conf = new Properties();

    private List<String> settle(String key, String value) {
        conf.setProperty(key, value);
        List<String> notices = TypedValues.settle(conf, List.of(new BrokerConfig(), store));
        MixAll.properties2Object(BrokerDefaults.applyTo(conf), store);
        return notices;
    }

    @ParameterizedTest
    @ValueSource(strings = {"sync_flush", "Sync-Flush", "SYNC FLUSH", "syncFlush"})
    void brokerThatShouldSyncEachMessageDoes(String written) {
        List<String> notices = settle("flushDiskType", written);
        assertEquals(FlushDiskType.SYNC_FLUSH, store.getFlushDiskType());
        assertTrue(notices.get(0).startsWith("flushDiskType=" + written + " is read as SYNC_FLUSH"), notices::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "fileReservedTime, 48h, 72",
        "mappedFileSizeCommitLog, 3000000000, 1073741824",
        "transientStorePoolEnable, yes, false",
        "flushDiskType, ALWAYS, SYNC_FLUSH",
        "warmMapedFileEnable, on, false"
    })
    void valueThatRocketMqCannotReadIsToldWithTheOneThatCounts(String key, String written, String counts) {
        List<String> notices = settle(key, written);
        assertEquals(1, notices.size(), notices::toString);
        assertTrue(notices.get(0).endsWith("; using " + counts), notices::toString);
        assertEquals(counts, MixAll.object2Properties(store).getProperty(key));
    }

    @Test
    void whatIsReadableIsLeftAsItIs() {
        conf.setProperty("flushDiskType", "SYNC_FLUSH");
        conf.setProperty("autoCreateTopicEnable", "False");
        conf.setProperty("storePathRootDir", "/data/48h");
        conf.setProperty("ofAPlugIn", "x");
        Properties before = (Properties) conf.clone();
        assertEquals(List.of(), settle("fileReservedTime", "48"));
        before.setProperty("fileReservedTime", "48");
        assertEquals(before, conf);
    }
}
