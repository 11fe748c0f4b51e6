package io.mqcontroller.it.scenario.partitions;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.AdminTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partitions a master that clients still reach, in groups whose operator has chosen no durability setting. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class DefaultsPartitionIT {
    @Test
    void aGroupWithOnlyNamesAndAddressesLosesNothing() {
        try (Network network = Network.open();
                TestCluster cluster = defaults(network).start()) {
            partitionMaster(cluster, network);
        }
    }

    @Test
    void aConvertedPairLosesNothingAlthoughRocketMqHasRewrittenItsFiles() throws IOException {
        try (Network network = Network.open();
                TestCluster cluster = defaults(network).brokers(2).emptyStores().prepare()) {
            List<Path> files = runAsPlainPair(cluster);
            cluster.controllers().startAll();
            for (int i = 0; i < files.size(); i++) {
                convert(cluster.brokers().get(i), files.get(i));
            }
            cluster.awaitAllInSync();

            partitionMaster(cluster, network);
        }
    }

    private static TestCluster.Builder defaults(Network network) {
        return TestCluster.of("defaults-partition").defaults().controllers(1).placement(network.hostForEach());
    }

    /** Runs and stops an unmodified SYNC_MASTER and its slave. Returns their files, which the change of a key has rewritten. */
    private static List<Path> runAsPlainPair(TestCluster cluster) {
        Broker master = cluster.brokers().getFirst();
        Broker slave = cluster.brokers().getLast();
        String nameServer = cluster.nameServer().address();
        cluster.await("the name server is ready", 60, cluster.nameServer()::isReady);
        List<Path> files = List.of(startPlain(master, 0, "SYNC_MASTER"), startPlain(slave, 1, "SLAVE"));
        cluster.await("both have started", 120, () -> master.hasBooted() && slave.hasBooted());
        TestTopic.of(cluster.folder(), nameServer, "before")
                .create(4, List.of(master.address()))
                .fill(1);

        AdminTool admin = new AdminTool(master.release(), cluster.folder(), nameServer);
        for (Broker broker : cluster.brokers()) {
            cluster.await(
                    "writes are disabled",
                    60,
                    () -> admin.run("updateBrokerConfig", "-b", broker.address(), "-k", "brokerPermission", "-v", "4"),
                    output -> output.contains("success"));
        }
        cluster.awaitSameLog(slave, master, 60);
        slave.process().terminate(60);
        master.process().terminate(60);
        return files;
    }

    private static Path startPlain(Broker broker, int id, String role) {
        broker.use(BrokerKind.UNMODIFIED);
        broker.configure("enableControllerMode", "false");
        broker.configure("brokerId", Integer.toString(id));
        broker.configure("brokerRole", role);
        Path file = broker.writeConfiguration();
        broker.startWith(file);
        return file;
    }

    private static void convert(Broker broker, Path file) throws IOException {
        String rewritten = Files.readString(file);
        assertTrue(rewritten.lines().anyMatch("allAckInSyncStateSet=false"::equals), rewritten);
        Files.writeString(
                file,
                rewritten
                        .replace("enableControllerMode=false", "enableControllerMode=true")
                        .replace("brokerPermission=4\n", ""));
        broker.use(BrokerKind.WITH_AGENT);
        broker.startWith(file);
    }

    private static void partitionMaster(TestCluster cluster, Network network) {
        Broker old = cluster.master();
        try (Load sides = Load.start(cluster, Client.direct())) {
            network.cut(old.host(), network.allBut(old.host()));
            cluster.awaitGroup(
                    "another replica is master",
                    60,
                    view -> view.master().isPresent() && !view.isMaster(old.id().orElseThrow()));
            sides.awaitMore(cluster.master(), 50);
            network.heal();
            cluster.awaitAllInSync();

            sides.stopSending();
            sides.check(Rule.SPLIT_BRAIN);
            sides.finishAndCheck();
        }
    }
}
