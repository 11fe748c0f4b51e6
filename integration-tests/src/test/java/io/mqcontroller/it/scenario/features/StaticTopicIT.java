package io.mqcontroller.it.scenario.features;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks that an orderly consumer of a static topic continues at the next master. */
@NullMarked
class StaticTopicIT {
    private static final String TOPIC = "static";
    private static final int COUNT = 20;

    @Test
    void everyAcknowledgedMessageIsConsumedAcrossAFailover() {
        try (TestCluster cluster =
                TestCluster.of("static").controllers(1).agents(2).start()) {
            String nameServer = cluster.nameServer().address();
            String output = new AdminTool(Checkout.NEWEST_RELEASE, cluster.folder(), nameServer)
                    .run("updateStaticTopic", "-t", TOPIC, "-qn", "8", "-b", TestCluster.GROUP);
            assertTrue(output.contains("The new mapping data is written"), output);
            try (ClientProcess consumer =
                            ClientProcess.consumer(cluster.folder(), nameServer, TOPIC, TOPIC, "orderly");
                    ClientProcess producer =
                            ClientProcess.ordinaryProducer(cluster.folder(), nameServer, TOPIC, TOPIC, 50, 500)) {
                cluster.await(
                        "messages are consumed", 90, () -> received(consumer).size() > COUNT);
                AgentFailover.killMaster(cluster);
                int count = acknowledged(producer).size() + COUNT;
                cluster.await(
                        "the next master acknowledges",
                        60,
                        () -> acknowledged(producer).size() > count);
                producer.finish();
                cluster.await(
                        "all that was acknowledged is consumed", 90, () -> missing(producer, consumer), List::isEmpty);
                consumer.finish();
            }
        }
    }

    private static List<String> acknowledged(ClientProcess producer) {
        return producer.sends().stream()
                .filter(Send::isAcknowledged)
                .map(Send::key)
                .toList();
    }

    private static Set<String> received(ClientProcess consumer) {
        return consumer.lines().stream()
                .filter(line -> line.startsWith("RECV "))
                .map(line -> line.split(" ")[2])
                .collect(Collectors.toSet());
    }

    private static List<String> missing(ClientProcess producer, ClientProcess consumer) {
        return acknowledged(producer).stream()
                .filter(Predicate.not(received(consumer)::contains))
                .toList();
    }
}
