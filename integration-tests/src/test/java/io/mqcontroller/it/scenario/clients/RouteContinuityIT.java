package io.mqcontroller.it.scenario.clients;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Polls the name server through a failover. A client that fetched a route without a master would fail its sends. */
@NullMarked
class RouteContinuityIT {
    private static final int GET_ROUTE = 105;
    private static final Pattern MASTER = Pattern.compile("\"0\":\"([^\"]+)\"");
    private static final String NO_MASTER = "none";

    @Test
    void theRouteNamesAKilledMasterUntilItNamesTheSuccessor() throws IOException {
        try (TestCluster cluster = TestCluster.of("route-continuity")
                        .recommended()
                        .longTimeouts()
                        .controllers(1)
                        .start();
                RemotingClient nameServer =
                        new RemotingClient(cluster.nameServer().address())) {
            Broker killed = cluster.master();
            cluster.await(
                    "the master has registered", 60, () -> masterAt(nameServer).equals(killed.address()));

            Path log = killed.home().resolve("logs/rocketmqlogs/companion.log");
            // The companion starts after the first registration.
            cluster.await(
                    "the companion is ready",
                    60,
                    () -> Files.exists(log) && Files.readString(log).contains("the controllers respond"));

            killed.processes().get(0).destroyForcibly();
            String next = await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> masterAt(nameServer), master -> !master.equals(killed.address()));

            assertNotEquals(NO_MASTER, next);
            assertEquals(cluster.master().address(), next);
        }
    }

    private static String masterAt(RemotingClient nameServer) throws IOException {
        String route = nameServer
                .call(GET_ROUTE, Map.of("topic", TestCluster.GROUP, "acceptStandardJsonOnly", "true"), "", 30_000)
                .bodyText();
        Matcher master = MASTER.matcher(route);
        return master.find() ? master.group(1) : NO_MASTER;
    }
}
