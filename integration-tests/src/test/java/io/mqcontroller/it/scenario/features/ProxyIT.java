package io.mqcontroller.it.scenario.features;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** RocketMQ's proxy in the process of a broker. */
class ProxyIT {
    @ParameterizedTest(name = "after a period without a master: {0}")
    @ValueSource(booleans = {false, true})
    void clientsOfTheProxyFollowTheMaster(boolean masterless) throws IOException, InterruptedException {
        try (TestCluster cluster = TestCluster.of("proxy")
                .longTimeouts()
                .version("5.5.1-proxy")
                .controllers(1)
                .agents(2)
                .brokerKey("timerWheelEnable", "true")
                .start()) {
            int port = Ports.free();
            Files.writeString(
                    cluster.folder().resolve("proxy.json"), """
                    {"rocketMQClusterName": "%s", "remotingListenPort": %d, "grpcServerPort": %d,
                     "localServeAddr": "127.0.0.1", "enableTopicMessageTypeCheck": false}
                    """.formatted(Broker.CLUSTER, port, Ports.free()));
            Broker slave = cluster.add(Map.of());
            slave.use(BrokerKind.WITH_PROXY);
            slave.start();
            cluster.awaitAllInSync();
            TestTopic.create(cluster, "by-proxy");
            try (Load producer = Load.start(
                    TestTopic.of(cluster.folder(), "127.0.0.1:" + port, "by-proxy"), Client.singleAttempt(50, 1_000))) {
                cluster.await("the proxy passes messages on", 60, () -> producer.acknowledged() > 50);
                if (masterless) {
                    MasterlessPeriod.run(cluster);
                } else {
                    AgentFailover.killMaster(cluster);
                }
                producer.awaitMore(51);
                producer.stop();
            }
        }
    }
}
