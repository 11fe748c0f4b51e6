package io.mqcontroller.it.scenario.failover;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Load;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Fails over while one of two name servers takes connections, but never responds. */
@NullMarked
class HungNameServerIT {
    @Test
    void neitherThePromotionNorTheNewRouteWaitsForIt() throws IOException {
        TestCluster.Builder builder = TestCluster.of("hung-name-server")
                .controllers(1)
                .agents(2)
                .longTimeouts()
                // RocketMQ then asks the name servers before each registration.
                .brokerKey("forceRegister", "false")
                // Outlasts the test, so that any wait for it is a failure.
                .brokerKey("registerBrokerTimeoutMills", "3600000");
        try (ServerSocket hung = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
                TestCluster cluster = builder.prepare()) {
            String nameServers = "127.0.0.1:" + hung.getLocalPort() + ";"
                    + cluster.nameServer().address();
            cluster.brokers().forEach(broker -> broker.configure("namesrvAddr", nameServers));
            cluster.heal();
            try (Load workload = Load.start(cluster)) {
                // With its companion, which would forward the producer without a new route.
                cluster.master().processes().forEach(ProcessHandle::destroyForcibly);
                workload.awaitMore(100);
                workload.finishAndCheck();
            }
        }
    }
}
