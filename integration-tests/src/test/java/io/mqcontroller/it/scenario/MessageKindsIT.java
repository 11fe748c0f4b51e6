package io.mqcontroller.it.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the broker does with messages beside storing them goes on with the next master. {@code -Dit.features=all} runs this. */
@EnabledIfSystemProperty(named = "it.features", matches = "all|messages", disabledReason = "takes some minutes")
class MessageKindsIT extends ClusterScenario {
    private static final int COUNT = 20;

    MessageKindsIT() {
        super(TestCluster.of("kinds")
                .controllers(1)
                .agents(2)
                .brokerKey("allAckInSyncStateSet", "true")
                .brokerKey("timerWheelEnable", "true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orderly", "pop", "static"})
    void consumersGoOn(String mode) {
        String topic = "by-" + mode;
        String nameServer = cluster.nameServer().address();
        if (mode.equals("static")) {
            String said = new AdminTool(Checkout.NEWEST_RELEASE, cluster.folder(), nameServer)
                    .run("updateStaticTopic", "-t", topic, "-qn", "8", "-b", TestCluster.GROUP);
            assertTrue(said.contains("The new mapping data is written"), said);
        } else {
            createTopic(topic);
        }
        if (mode.equals("pop")) {
            AdminTool admin = new AdminTool(Checkout.NEWEST_RELEASE, cluster.folder(), nameServer);
            cluster.brokers()
                    .forEach(broker -> admin.run(
                            "setConsumeMode",
                            "-b",
                            broker.address(),
                            "-t",
                            topic,
                            "-g",
                            topic,
                            "-m",
                            "POP",
                            "-q",
                            "8"));
        }
        try (ClientProcess consumer = ClientProcess.consumer(
                        cluster.folder(), nameServer, topic, topic, mode.equals("static") ? "orderly" : mode);
                ClientProcess producer =
                        ClientProcess.ordinaryProducer(cluster.folder(), nameServer, topic, topic, 50, 500)) {
            cluster.await("messages are consumed", 90, () -> received(consumer).size() > COUNT);
            AgentFailover.killMaster(cluster);
            int count = acknowledged(producer).size() + COUNT;
            cluster.await(
                    "the next master acknowledges",
                    60,
                    () -> acknowledged(producer).size() > count);
            producer.finish();
            cluster.await(
                    "all that was acknowledged is consumed",
                    90,
                    () -> missing(acknowledged(producer), received(consumer)),
                    Set::isEmpty);
            consumer.finish();
        }
    }

    private void createTopic(String topic) {
        List<String> brokers = cluster.brokers().stream().map(Broker::address).toList();
        ClientProcess.createTopic(cluster.folder(), cluster.nameServer().address(), topic, 4, brokers);
    }

    private static Set<String> acknowledged(ClientProcess producer) {
        return Send.parse(producer.lines()).stream()
                .filter(Send::isAcknowledged)
                .map(Send::key)
                .collect(Collectors.toSet());
    }

    private static Set<String> received(ClientProcess consumer) {
        return consumer.lines().stream()
                .filter(line -> line.startsWith("RECV "))
                .map(line -> line.split(" ")[2])
                .collect(Collectors.toSet());
    }

    private static Set<String> missing(Set<String> wanted, Set<String> there) {
        Set<String> missing = new TreeSet<>(wanted);
        missing.removeAll(there);
        return missing;
    }
}
