package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.grpc.GrpcCluster;
import io.mqcontroller.it.grpc.TopicType;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Takes RocketMQ's gRPC clients through switchovers, a kill and a graceful stop. */
class GrpcClientsIT {
    /** RocketMQ's default, with which the proxies keep using the former master. */
    private static final int ROUTE_REFRESH_SECONDS = Integer.getInteger("it.routeRefreshSeconds", 20);
    /** The pop that waits at the master during a switchover can return one batch that the next master delivers again. */
    private static final int POP_BATCH = 32;

    private static final int GET_ROUTE = 105;
    private static final Pattern MASTER_IN_ROUTE = Pattern.compile("[{,]\"?0\"?:");

    private final GrpcCluster grpc = new GrpcCluster(
            TestCluster.of("grpc").controllers(1).controllerKey("flappingBackoffMaxSeconds", "0"),
            ROUTE_REFRESH_SECONDS);
    private final TestCluster cluster = grpc.cluster();
    /** Evaluated at the end, so that one run shows all failures. */
    private final List<Executable> checks = new ArrayList<>();

    private List<Load> applications;

    @AfterEach
    void stop() {
        grpc.close();
    }

    @Test
    void nothingIsLostAndNoSendFailsAtAPlannedChange() throws IOException {
        startBrokersBeforeTheController();
        grpc.start();
        applications = grpc.startApplications();

        planned("switchover", grpc::switchOver);
        awaitAllReceived();
        checkRepetitions();
        planned("switchover back", grpc::switchOver);

        Failover kill = replaceMaster(Fault.KILLED);
        grpc.awaitMoreSends(40);
        report("kill", kill.struckAtMs());
        kill.heal(120);
        awaitAllReceived();

        // New connections, because the Java client has left the proxy that is to stop.
        applications = grpc.startApplications();
        planned("graceful stop", () -> replaceMaster(Fault.ENDED));
        awaitAllReceived();
        assertAll(checks);
    }

    private void startBrokersBeforeTheController() {
        cluster.await("the name server is ready", 60, cluster.nameServer()::isReady);
        cluster.brokers().forEach(Broker::start);
        for (Broker broker : cluster.brokers()) {
            cluster.await(
                    "the proxy waits for a master",
                    120,
                    () -> !broker.isRunning() || broker.process().tail(10).contains("the proxy starts when"));
            assertTrue(broker.isRunning(), broker::describe);
        }
    }

    private void planned(String event, Runnable change) throws IOException {
        long beganMs = System.currentTimeMillis();
        int masterless = routesWithoutMasterDuring(() -> {
            change.run();
            grpc.awaitMoreSends(20);
        });
        checks.add(() -> assertEquals(0, masterless, event + ": routes without a master"));
        grpc.awaitMoreSends(120);
        report(event, beganMs);
        for (Load application : applications) {
            List<Send> failed = application.history().failedSince(beganMs);
            checks.add(() -> assertEquals(List.of(), failed, event + ": " + application));
        }
    }

    /** A proxy seldom refreshes a route at the wrong moment, so this fetches one all the time. */
    private int routesWithoutMasterDuring(Runnable change) throws IOException {
        int count = 0;
        try (RemotingClient nameServer = new RemotingClient(cluster.nameServer().address())) {
            CompletableFuture<Void> changed = CompletableFuture.runAsync(change);
            while (!changed.isDone()) {
                String route = nameServer
                        .call(GET_ROUTE, Map.of("topic", Broker.CLUSTER), "", 10_000)
                        .bodyText();
                count += MASTER_IN_ROUTE.matcher(route).find() ? 0 : 1;
                LockSupport.parkNanos(5_000_000);
            }
            changed.join();
        }
        return count;
    }

    private Failover replaceMaster(Fault fault) {
        Failover failover = new Failover(cluster, fault);
        failover.strike(() -> {});
        failover.awaitElection(60);
        return failover;
    }

    private void awaitAllReceived() {
        applications.forEach(grpc::awaitReceived);
    }

    private void checkRepetitions() {
        for (Load application : applications) {
            for (ConsumerKind consumer : TopicType.NORMAL.consumers()) {
                int repeated = application.history().seenBy(consumer).repeats();
                String finding = "gRPC, %s: the %s consumer received %d messages again"
                        .formatted(application, consumer, repeated);
                Report.line(finding);
                checks.add(() -> assertTrue(repeated <= POP_BATCH, finding));
            }
        }
    }

    private void report(String event, long sinceMs) {
        for (Load application : applications) {
            Report.line("gRPC, %s, %s: sends paused for %d ms, %d failed"
                    .formatted(
                            application,
                            event,
                            application.history().longestSilenceMs(sinceMs),
                            application.history().failedSince(sinceMs).size()));
        }
    }
}
