package io.mqcontroller.it.scenario.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.fixtures.WireClient;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Restarts brokers under producers that never refresh their route, retry or reconnect. */
@NullMarked
class BrokerRestartIT extends ClusterScenario {
    /** Every broker has a topic with the name of its cluster. */
    private static final String TOPIC = Broker.CLUSTER;

    private static final long SLOW_SEND_PERIOD_MS = 5_000;

    private final Map<Broker, Integer> probePorts = new HashMap<>();

    BrokerRestartIT() {
        super(TestCluster.of("restart")
                .recommended()
                .longTimeouts()
                .controllers(1)
                .brokerKey("metricsExporterType", "PROM")
                .brokerKey("relaySendsAtStopMillis", "600000"));
    }

    @Override
    protected void beforeFirstStart() {
        for (Broker broker : cluster.brokers()) {
            int port = Ports.free();
            probePorts.put(broker, port);
            broker.configure("probeListenPort", Integer.toString(port));
            broker.configure("metricsPromExporterPort", Integer.toString(Ports.free()));
        }
    }

    @Test
    void anImmediateStartTakesThePortsOverAndTheProducerKeepsItsConnection() throws IOException {
        Broker broker = cluster.master();
        try (ManagedProcess previous = broker.process()) {
            try (WireClient connected = producerAt(broker.address())) {
                connected.send(0);
                previous.askToEnd();
                sendUntil("the stop has begun", connected, () -> !isReady(broker));
                broker.start();

                sendUntil("the next process is ready", connected, () -> isReady(broker));
                sendOnNewConnections(broker);
                sendUntil("the next process is master", connected, () -> switchesOverTo(broker));
                connected.send(0);
            }
            assertEquals(143, previous.awaitExit(60));
        }
        sendOnNewConnections(broker);
    }

    @Test
    void aStoppedFormerMasterServesASlowProducerAndItsNextProcessForwards() throws Exception {
        Broker broker = cluster.master();
        Broker next = cluster.brokers().get(cluster.brokers().indexOf(broker) == 0 ? 1 : 0);
        try (WireClient slow = producerAt(broker.address())) {
            slow.send(0);
            Thread.sleep(SLOW_SEND_PERIOD_MS);
            sendUntil("the switchover has succeeded", slow, () -> switchesOverTo(next));
            broker.process().askToEnd();
            for (int i = 0; i < 3; i++) {
                Thread.sleep(SLOW_SEND_PERIOD_MS);
                slow.send(0);
            }
        }
        assertEquals(143, broker.process().awaitExit(60));

        broker.start();
        cluster.await("the next process is ready", 120, () -> isReady(broker));
        sendOnNewConnections(broker);
    }

    /** Checks on another thread, because mqctl can run for longer than a stopping broker waits for a silent producer. */
    private void sendUntil(String what, WireClient producer, Callable<Boolean> condition) {
        CompletableFuture<Void> met = CompletableFuture.runAsync(() -> cluster.await(what, 120, condition));
        cluster.await(what, 120, () -> {
            producer.send(0);
            return met.isDone();
        });
        met.join();
    }

    private void sendOnNewConnections(Broker broker) throws IOException {
        assertTrue(broker.isRunning(), broker::describe);
        try (WireClient plain = producerAt(broker.address());
                WireClient vip = producerAt(broker.host().at(broker.port() - 2))) {
            plain.send(0);
            vip.send(0);
        }
    }

    private boolean isReady(Broker broker) {
        URI probe = URI.create("http://" + broker.host().address() + ":" + probePorts.get(broker) + "/readyz");
        try {
            HttpURLConnection http = (HttpURLConnection) probe.toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(2_000);
            try {
                return http.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                http.disconnect();
            }
        } catch (IOException betweenProcesses) {
            return false;
        }
    }

    private boolean switchesOverTo(Broker next) {
        return new OperatorCommand(cluster.folder(), cluster.controllers().addresses())
                        .run(
                                "group",
                                "switchover",
                                cluster.groupName(),
                                "--to=" + next.id().orElseThrow())
                        .exitCode()
                == 0;
    }

    private WireClient producerAt(String address) throws IOException {
        return new WireClient(address, cluster.groupName(), "producer", TOPIC);
    }
}
