package io.mqcontroller.it.scenario.features;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Closes a group to sends while messages of every kind are pending. */
@NullMarked
@Tag("network")
class DeliveryLimitsIT {
    /** Above RocketMQ's limit, and below the agent's reserve. */
    private static final int FULL_PERCENT = 91;

    @Test
    void acceptedMessagesAreDeliveredOnFullDisksAndUnderLowerLimits() {
        try (TestCluster cluster = ShortTimers.brokers(TestCluster.of("limits"))
                        .controllers(1)
                        .agents(2)
                        .longTimeouts()
                        .brokerKey("cleanResourceInterval", "1000")
                        .prepare();
                Disks disks = new Disks()) {
            cluster.brokers().forEach(broker -> disks.mountAt(broker.store()));
            cluster.heal();
            try (ReferenceApplication application = ReferenceApplication.start(cluster, "shop", ShortTimers.CLIENTS)) {
                application.awaitEachKind();
                lower(cluster, "maxMessageSize", 10);
                lower(cluster, "timerMaxDelaySec", 1);
                cluster.brokers().forEach(broker -> disks.fillTo(broker.store(), FULL_PERCENT));
                cluster.await(
                        "sends are rejected",
                        120,
                        () -> application.sends().stream()
                                .anyMatch(send -> send.detail().contains("disk is full")));
                assertFalse(application.checker().outstanding().isEmpty());

                application.awaitAllDelivered();
            } finally {
                cluster.brokers().forEach(Broker::close);
            }
        }
    }

    private static void lower(TestCluster cluster, String key, int value) {
        String answer = new AdminTool(
                        Checkout.NEWEST_RELEASE,
                        cluster.folder(),
                        cluster.nameServer().address())
                .run("updateBrokerConfig", "-b", cluster.master().address(), "-k", key, "-v", Integer.toString(value));
        assertTrue(answer.contains("success"), answer);
    }
}
