package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.process.ManagedProcess;
import java.time.Duration;
import java.util.List;

/** Runs {@code benchmarks/failover --polling}: measures what a route query costs a secured name server, and a heartbeat a master. */
public final class PollingCost {
    private static final String TOPIC = "polled";
    private static final int ROUNDS = 5;

    private PollingCost() {}

    public static void main(String[] args) {
        if (args.length > 0) {
            System.err.println("benchmarks/failover --polling takes no options");
            System.exit(2);
        }
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(ReferenceCluster.recommended()
                .emptyStores()
                .launcherJvms()
                .controllers(1)
                .brokers(1))) {
            DriverLauncher driver = new ControllerModeGroup(cluster).driver();
            driver.createTopic(TOPIC, cluster.servers().brokers());
            try (ManagedProcess client = driver.start("poll", TOPIC, List.of("pollers"))) {
                measure(client, "ROUTES", 20_000, cluster.servers().nameServer().process());
                measure(client, "HEARTBEATS", 10_000, cluster.servers().master().process());
            }
        }
    }

    private static void measure(ManagedProcess client, String kind, int count, ManagedProcess server) {
        for (int round = 1; round <= ROUNDS; round++) {
            int lines = client.lines().size();
            Duration before = cpuTime(server);
            client.input(kind + " " + count);
            Polling.until(
                    "the client has sent its " + kind,
                    () -> client.linesFrom(lines).contains("DONE"));
            long micros = cpuTime(server).minus(before).dividedBy(count).toNanos() / 1_000;
            System.out.println(
                    kind + ", round " + round + ": " + micros + " microseconds of the server's CPU time each");
        }
    }

    private static Duration cpuTime(ManagedProcess server) {
        return server.handle().info().totalCpuDuration().orElseThrow();
    }
}
