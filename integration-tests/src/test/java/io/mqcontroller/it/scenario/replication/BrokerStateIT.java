package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.UnlistedFiles;
import io.mqcontroller.it.cluster.TestCluster;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs a secured broker with every feature that has files of its own, and fails on a file that the agent does not know. */
@NullMarked
class BrokerStateIT {
    private static final List<String> FEATURES = List.of(
            "enableLmq",
            "enableMultiDispatch",
            "enableConsumeQueueExt",
            "enablePropertyFilter",
            "enableCalcFilterBitMap",
            "enablePopBufferMerge");

    /** These replace other features, so they get a start of their own. */
    private static final List<String> IN_ROCKSDB = List.of(
            "timerRocksDBEnable",
            "transRocksDBEnable",
            "indexRocksDBEnable",
            "popConsumerKVServiceInit",
            "popConsumerKVServiceEnable",
            "rocksdbCQDoubleWriteEnable",
            "combineCQUseRocksdbForLmq");

    @Test
    void everyFileOfTheStoreIsListed() {
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .longTimeouts()
                .controllers(1)
                .brokers(1)
                .agents(1);
        FEATURES.forEach(key -> builder.brokerKey(key, "true"));
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(builder)) {
            try (ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
                application.awaitFlow();
            }
            Broker broker = cluster.servers().master();
            // Some tables are written only at a graceful stop.
            broker.process().terminate(60);
            IN_ROCKSDB.forEach(key -> broker.configure(key, "true"));
            broker.configure("configManagerVersion", "v2");
            cluster.servers().heal();

            for (String proofOfFeature : List.of("timerlog", "config/users", "config/lmqConsumerOffset.json")) {
                assertTrue(Files.exists(broker.store().resolve(proofOfFeature)), proofOfFeature);
            }
            assertEquals(List.of(), UnlistedFiles.in(broker.store()), "add these to BrokerState");
        }
    }
}
