package io.mqcontroller.it.scenario.features;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.SwitchOver;
import io.mqcontroller.it.process.Folders;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Features of RocketMQ's broker beside the agent: a switchover, a killed master, its return, and a period without a master.
 */
class BrokerFeaturesIT {
    /** A feature, and the keys that switch it on. */
    enum Feature {
        TIERED_STORAGE("messageStorePlugIn=org.apache.rocketmq.tieredstore.TieredMessageStore"
                + " tieredBackendServiceProvider=org.apache.rocketmq.tieredstore.provider.PosixFileSegment"),
        ROCKSDB_QUEUES("storeType=defaultRocksDB"),
        ROCKSDB_TABLES("configManagerVersion=v2"),
        TIMER_WHEEL("timerWheelEnable=true"),
        TRANSIENT_POOL("transientStorePoolEnable=true"),
        ASYNC_FLUSH("flushDiskType=ASYNC_FLUSH"),
        LIGHT_QUEUES("enableLmq=true enableMultiDispatch=true"),
        ACTING_MASTER("enableSlaveActingMaster=true enableRemoteEscape=true"),
        SLAVE_READS("slaveReadEnable=true");

        private final String keys;

        Feature(String keys) {
            this.keys = keys;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMasterIsReplacedAndComesBack(Feature feature) throws IOException, InterruptedException {
        Path tier = Folders.temporary("tier");
        TestCluster.Builder builder = TestCluster.of("feature")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000")
                .brokerKey("timerWheelEnable", "true")
                .brokerKey("tieredStoreFilePath", tier.toString());
        for (String key : feature.keys.split(" ")) {
            builder.brokerKey(key.split("=")[0], key.split("=")[1]);
        }
        try (TestCluster cluster = builder.start()) {
            SwitchOver.run(cluster, feature.name());
            AgentFailover.run(cluster, Fault.KILLED, feature.name(), true);
            SwitchOver.run(cluster, feature.name());
            MasterlessPeriod.run(cluster);
        } finally {
            Folders.delete(tier);
        }
    }
}
