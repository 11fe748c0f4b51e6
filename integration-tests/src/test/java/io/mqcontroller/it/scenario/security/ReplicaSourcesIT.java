package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.process.Host;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a group without credentials, whose brokers reach each other from addresses that the controllers never see. The third broker is
 * unmodified. The test itself runs on an untrusted host.
 */
@Tag("network")
@Tag("exclusive")
class ReplicaSourcesIT {
    private static final ApplicationClient STRANGER = new ApplicationClient(Host.HUB.address(), "", "");
    private static final int HANDSHAKE = 1;
    private static final int REJECTION = 4;

    @Test
    void replicasAreServedAndStrangersAreNotWithAndWithoutControllers() throws Exception {
        try (Network network = Network.open()) {
            List<Host> hosts = Stream.of("broker-1", "broker-2", "broker-3")
                    .map(network::host)
                    .toList();
            List<String> sources = hosts.stream()
                    .map(host -> network.useSecondAddress(host, network.allBut(host)))
                    .toList();
            try (TestCluster cluster = TestCluster.of("sources")
                    .controllers(1)
                    .brokers(2)
                    .agents(2)
                    .longTimeouts()
                    .placement(network.hostForEach())
                    .untrustedHub()
                    .start()) {
                Broker master = cluster.master();
                // As a member of the SyncStateSet, it would fence its master while the controllers are down.
                cluster.add(Map.of("brokerIP2", sources.get(2), "asyncLearner", "true"))
                        .start();
                List<Broker> slaves = cluster.brokers().stream()
                        .filter(broker -> !broker.equals(master))
                        .toList();
                assertOnlyReplicasAreServed(cluster, master, slaves);

                cluster.controllers().killAll();
                sources.forEach(source -> network.endConnections(master.host(), new Host("", source, List.of())));
                assertOnlyReplicasAreServed(cluster, master, slaves);
            }
        }
    }

    private static void assertOnlyReplicasAreServed(TestCluster cluster, Broker master, List<Broker> slaves)
            throws Exception {
        cluster.await(
                "a send is acknowledged",
                60,
                () -> STRANGER.send(master, "message").code() == 0);
        for (Broker slave : slaves) {
            cluster.awaitSameLog(slave, master, 60);
            try (Socket socket = STRANGER.connect(master, master.port() + 1)) {
                socket.getOutputStream()
                        .write(ByteBuffer.allocate(16)
                                .putInt(HANDSHAKE)
                                .putInt(0)
                                .putLong(slave.id().orElseThrow())
                                .array());
                ByteBuffer response = ByteBuffer.wrap(socket.getInputStream().readNBytes(21));
                assertEquals(20, response.limit());
                assertEquals(REJECTION, response.getInt());
            }
        }
        for (int code = 19_000; code <= 19_099; code++) {
            String remark = STRANGER.call(master, code, Map.of("from", "0", "length", "4096"), "")
                    .remark();
            assertTrue(remark.startsWith(Host.HUB.address()) && remark.contains("trustedHosts"), code + ": " + remark);
        }
        assertTrue(master.hasLogged("from /" + Host.HUB.address()));
    }
}
