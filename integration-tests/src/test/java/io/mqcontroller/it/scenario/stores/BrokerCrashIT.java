package io.mqcontroller.it.scenario.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.raft.process.Strace;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills new brokers as they begin to write one of their small files for the first time. They are master again after a restart. */
@Tag("strace")
class BrokerCrashIT {
    private static final int KILLED = 128 + 9;

    private static TestCluster servers;

    @BeforeAll
    static void startServers() {
        servers = TestCluster.of("broker-crash")
                .longTimeouts()
                .controllers(1)
                .brokers(0)
                .start();
    }

    @AfterAll
    static void stopServers() {
        if (servers != null) {
            servers.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "abort",
                "checkpoint",
                "companion.pid",
                "brokerIdentity-temp.new",
                "brokerIdentity.new",
                "brokerIdentity.bak.new",
                "epochFileCheckpoint",
                "epochFileCheckpoint.synced.new",
                "config/delayOffset.json",
                "config/consumerOffset.json",
            })
    void comesBack(String file) throws IOException {
        try (TestCluster lone = TestCluster.of("broker-crash")
                .longTimeouts()
                .emptyStores()
                .group(file.replace('/', '-'))
                .brokers(1)
                .agents(1)
                .beside(servers)) {
            Broker broker = lone.brokers().get(0);
            broker.start();
            Strace strace = Strace.attachToWrites(
                    broker.process().pid(), broker.store().resolve(file), "signal=SIGKILL:when=1");
            try {
                assertEquals(KILLED, broker.process().awaitExit(60));
            } finally {
                strace.close();
            }
            lone.heal();
        }
    }
}
