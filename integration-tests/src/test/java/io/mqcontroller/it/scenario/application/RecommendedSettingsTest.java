package io.mqcontroller.it.scenario.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that the tests' own shortcuts do not reach the brokers of the reference cluster. */
class RecommendedSettingsTest {
    private static final Set<String> ADDRESSES_PATHS_AND_SIZES = Set.of(
            "namesrvAddr",
            "controllerAddr",
            "brokerIP1",
            "brokerIP2",
            "listenPort",
            "storePathRootDir",
            "storePathCommitLog",
            "mappedFileSizeCommitLog");

    @Test
    void threeReplicasWithTheAgentGetTheShippedFile() {
        // With the name servers inside the controllers, preparing the cluster starts no process.
        try (TestCluster cluster = ReferenceCluster.recommended()
                .kind(ControllerKind.OURS_IN_NAME_SERVER)
                .prepare()) {
            assertEquals(3, cluster.brokers().size());
            for (Broker broker : cluster.brokers()) {
                assertEquals(BrokerKind.WITH_AGENT, broker.kind());
                assertEquals(
                        settingsIn(Checkout.root().resolve("conf/broker-safe.conf")),
                        settingsIn(broker.writeConfiguration()));
                assertFalse(Folders.readProperties(broker.writeConfiguration())
                        .toString()
                        .contains("10.0.0."));
            }
        }
    }

    @Test
    void aClusterWithDefaultsGetsOnlyNamesAndAddresses() {
        try (TestCluster cluster = TestCluster.of("defaults")
                .defaults()
                .kind(ControllerKind.OURS_IN_NAME_SERVER)
                .prepare()) {
            assertEquals(
                    Set.of("brokerClusterName", "brokerName", "enableControllerMode"),
                    settingsIn(cluster.brokers().getFirst().writeConfiguration())
                            .keySet());
        }
    }

    private static Map<String, String> settingsIn(Path file) {
        Map<String, String> settings = Folders.readProperties(file);
        settings.keySet().removeAll(ADDRESSES_PATHS_AND_SIZES);
        return settings;
    }
}
