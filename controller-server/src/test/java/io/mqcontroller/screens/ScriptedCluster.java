package io.mqcontroller.screens;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.mqctl.EmbeddedMqctl;
import io.mqcontroller.server.daemon.TestDaemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs three machines on the loopback network. Each has a real controller, and scripted brokers of several groups. */
final class ScriptedCluster implements AutoCloseable {
    static final String NAME = "C";
    static final List<String> HOSTS = List.of("127.0.0.11", "127.0.0.12", "127.0.0.13");
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    final List<ScriptedGroup> groups = new ArrayList<>();
    final TestDaemons controllers;
    private final Path folder;
    private final List<ScriptedBroker> brokers = new CopyOnWriteArrayList<>();

    /** The controllers notify unmodified brokers, so the brokers' addresses must belong to this test. */
    private final List<ServerSocket> brokerPorts = new ArrayList<>();

    private volatile int leader;
    private volatile boolean closing;

    /** The outcome of one {@code mqctl} command. */
    record Output(int exitCode, String out, String err) {}

    ScriptedCluster(Path folder) throws Exception {
        this.folder = folder;
        for (String host : HOSTS) {
            brokerPorts.add(
                    new ServerSocket(brokerPorts.isEmpty() ? 0 : brokerPort(), 50, InetAddress.getByName(host)));
        }
        controllers = new TestDaemons(folder, HOSTS, "trustedHosts=127.0.0.0/8");
        awaitLeader();
    }

    int brokerPort() {
        return brokerPorts.getFirst().getLocalPort();
    }

    int awaitLeader() {
        await().atMost(PATIENCE)
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    for (int i : controllers.running()) {
                        if (controllers.metric(i, "mqcontroller_is_leader") == 1) {
                            leader = i;
                            return true;
                        }
                    }
                    return false;
                });
        return leader;
    }

    InetSocketAddress leaderAddress() {
        return controllers.address(leader);
    }

    List<Integer> followers() {
        return controllers.running().stream().filter(i -> i != leader).toList();
    }

    int leader() {
        return leader;
    }

    /** The order of the names is seeded, and no name is a part of another. */
    ScriptedGroup addGroup(Trouble trouble, Random random) {
        String name = "%c%02d-%s".formatted('a' + random.nextInt(26), groups.size(), trouble);
        ScriptedGroup group = new ScriptedGroup(this, name, new Random(random.nextLong()));
        groups.add(group);
        return group;
    }

    /** Sends the broker's heartbeats until it is killed. */
    void keepAlive(ScriptedBroker broker) {
        brokers.add(broker);
        Thread.startVirtualThread(() -> {
            try {
                while (broker.isAlive()) {
                    broker.beat();
                    Thread.sleep(HEARTBEAT_INTERVAL);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    Output mqctl(String... arguments) {
        String endpoints = IntStream.range(0, HOSTS.size())
                .mapToObj(i -> HOSTS.get(i) + ":" + controllers.address(i).getPort())
                .collect(Collectors.joining(","));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = EmbeddedMqctl.run(
                folder,
                Map.of("MQCTL_ENDPOINTS", endpoints),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                arguments);
        return new Output(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Runs a command that must succeed. */
    void operate(String... arguments) {
        Output output = mqctl(arguments);
        assertEquals(0, output.exitCode(), output::toString);
    }

    boolean isClosing() {
        return closing;
    }

    @Override
    public void close() throws IOException {
        closing = true;
        controllers.close();
        brokers.forEach(ScriptedBroker::kill);
        for (ServerSocket port : brokerPorts) {
            port.close();
        }
    }
}
