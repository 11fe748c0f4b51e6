package io.mqcontroller.benchmark;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.grpc.GrpcCluster;
import io.mqcontroller.it.load.Load;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long the sends of gRPC producers pause when the master fails. */
@NullMarked
@Command(
        name = "benchmarks/failover --grpc",
        description = "Measures the gRPC clients on two replicas with all-ack. Needs npm, and a build with -Pproxy.")
public final class GrpcFailovers extends FailoverCommand {
    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "FAULT",
            description = "Of killed, ended, frozen; all by default.")
    private List<Fault> faults = List.of(Fault.values());

    @Option(
            names = "--route-refresh",
            paramLabel = "SECONDS",
            description = "The proxies' topicRouteServiceCacheRefreshSeconds: ${DEFAULT-VALUE}.")
    private int routeRefreshSeconds = 20;

    public static void main(String[] args) {
        System.exit(new CommandLine(new GrpcFailovers())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    void measure(StringBuilder table) {
        TestCluster.Builder builder = TestCluster.of("grpc-failovers")
                .emptyStores()
                .agents(2)
                .explicitDurability(1)
                .brokerKey("timerWheelEnable", "true");
        table.append("| fault | gRPC client | pause, ms | failed sends |\n| --- | --- | ---: | ---: |\n");
        try (GrpcCluster grpc = new GrpcCluster(configured(builder), routeRefreshSeconds)) {
            grpc.start();
            for (int run = 0; continuesWith(run); run++) {
                faults.forEach(fault -> failOver(grpc, fault, table));
            }
        }
    }

    private static void failOver(GrpcCluster grpc, Fault fault, StringBuilder table) {
        List<Load> applications = grpc.startApplications();
        Failover failover = new Failover(grpc.cluster(), fault);
        failover.strike(() -> {});
        failover.awaitElection(60);
        grpc.awaitMoreSends(30);
        for (Load application : applications) {
            table.append("| " + fault.label() + " | " + application + " | "
                    + application.history().longestSilenceMs(failover.struckAtMs()) + " | "
                    + application.history().failedSince(failover.struckAtMs()).size() + " |\n");
        }
        grpc.stopApplications();
        failover.heal(120);
    }
}
