package io.mqcontroller.it.scenario.clients;

import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.grpc.GrpcCluster;
import io.mqcontroller.it.grpc.TopicType;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.load.Load;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes gRPC consumers of each type of topic through role changes, with the recommended settings of brokers and proxy. */
@NullMarked
@Tag("exclusive")
class GrpcConsumersIT {
    private final GrpcCluster grpc = new GrpcCluster(
            TestCluster.of("grpc-consumers")
                    .recommended()
                    .controllers(1)
                    .controllerKey("flappingBackoffMaxSeconds", "0")
                    .brokerKey("enableLmq", "true")
                    .brokerKey("enableMultiDispatch", "true"),
            1);
    private final TestCluster cluster = grpc.cluster();
    private final Map<TopicType, Load> applications = new EnumMap<>(TopicType.class);

    @AfterEach
    void stop() {
        grpc.close();
    }

    @Test
    void everyMessageArrivesInOrder() {
        cluster.brokers().forEach(broker -> broker.use(BrokerKind.WITH_AGENT));
        grpc.start();
        for (TopicType type : TopicType.values()) {
            applications.put(type, grpc.startJavaApplication(type));
        }
        awaitAllReceived();

        measure("switchover", grpc::switchOver);
        for (Fault fault : List.of(Fault.ENDED, Fault.KILLED, Fault.FROZEN)) {
            cluster.awaitAllInSync();
            Failover failover = new Failover(cluster, fault);
            measure(fault.label(), () -> {
                failover.strike(() -> {});
                failover.awaitElection(60);
            });
            failover.heal(120);
        }

        applications.remove(TopicType.NORMAL);
        applications.values().forEach(application -> application.check(List.of(Rule.REORDERED)));
    }

    private void measure(String event, Runnable change) {
        awaitAllReceived();
        long beganMs = System.currentTimeMillis();
        change.run();
        awaitAllReceived();
        applications.forEach((type, application) -> {
            for (ConsumerKind consumer : type.consumers()) {
                History received = application.history().seenBy(consumer);
                Report.line("gRPC, %s, %s, %s consumer: sends paused for %d ms, longest delay %d ms, %d repeats so far"
                        .formatted(
                                event,
                                type,
                                consumer,
                                application.history().longestSilenceMs(beganMs),
                                received.longestDelayMs(received.sends(), beganMs),
                                received.repeats()));
            }
        });
    }

    private void awaitAllReceived() {
        grpc.awaitMoreSends(30);
        applications.values().forEach(grpc::awaitReceived);
    }
}
