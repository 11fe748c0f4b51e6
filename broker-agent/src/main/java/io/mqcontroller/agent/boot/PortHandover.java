package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.mqcontroller.agent.clients.forwarding.ClientConnections;
import io.mqcontroller.agent.clients.forwarding.ClientForwarding;
import io.mqcontroller.agent.companion.BrokerCompanion;
import io.mqcontroller.agent.companion.Companion;
import io.mqcontroller.agent.companion.HandoverFile;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.runtime.Clock;
import io.netty.channel.Channel;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a broker's address in service across a restart. A stopping former master closes its store, and forwards its clients until they
 * have left. The next process takes over only the listening sockets, so no application loses its connection.
 */
@NullMarked
final class PortHandover {

    /** Clients wait no longer for a response. */
    private static final long CALL_MS = 3_000;

    /** How long a broker may need to exit after its forwarding has ended. */
    private static final long EXIT_MS = 10_000;

    /** A process that could not write its {@link HandoverFile} keeps its ports until it exits. */
    private static final long PORTS_WITHIN_MS = 45_000;

    private final BrokerController broker;
    private final Path store;
    private final Runnable releaseAddresses;
    private final ClientConnections connections = new ClientConnections(Clock::monotonicMs);
    private final CompletableFuture<Optional<HandoverFile>> file = new CompletableFuture<>();
    private volatile boolean handedOver;

    /** @param releaseAddresses releases everything but the client ports that only one process can have */
    PortHandover(BrokerController broker, Runnable releaseAddresses) {
        this.broker = broker;
        this.releaseAddresses = releaseAddresses;
        store = Path.of(broker.getMessageStoreConfig().getStorePathRootDir());
    }

    ClientConnections connections() {
        return connections;
    }

    /** Whether the broker's address belongs to the next process. */
    boolean isHandedOver() {
        return handedOver;
    }

    /** Frees the ports from the previous process or its companion, and returns whether clients may take this broker for the master. */
    boolean takeOver() throws IOException {
        boolean hasFile = HandoverFile.existsIn(store);
        long untilWallMs = HandoverFile.requestPorts(store);
        long remainingMs = untilWallMs - System.currentTimeMillis();
        boolean hadCompanion =
                Companion.takePortBack(BrokerCompanion.processFile(broker), BrokerCompanion.port(broker));
        boolean mayBeHeld = hadCompanion || remainingMs > -EXIT_MS || (hasFile && untilWallMs == 0);
        if (mayBeHeld && !Companion.awaitFreePorts(BrokerCompanion.port(broker), PORTS_WITHIN_MS)) {
            throw new IOException(BrokerCompanion.port(broker) + " or its VIP port is still in use");
        }
        return hadCompanion || remainingMs > 0;
    }

    /** Does not wait, because a stalled disk must not delay the switchover. */
    void beginStop() {
        JobKind.HAND_OVER_PORTS.execute(() -> {
            try {
                file.complete(Optional.of(HandoverFile.lock(store)));
            } catch (IOException | RuntimeException e) {
                file.complete(Optional.empty());
                new BrokerLog()
                        .warn("cannot announce the stop; start the broker only after this process has exited", e);
            }
        });
    }

    /**
     * Closes the store first, because the process may be killed soon. Returns when the clients have left. Needs {@link #beginStop}.
     *
     * @param addressMoves whether a client that reconnects reaches the next master
     */
    void closeStore(ClientForwarding forwarding, boolean addressMoves, Runnable closeStore) {
        // RocketMQ closes its ports before anything else, so it gets stand-ins to close.
        List<RemotingServer> ports = List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
        if (forwarding.isStopping()) {
            forwarding.outliveStore();
        }
        broker.setRemotingServer(closedPort());
        broker.setFastRemotingServer(closedPort());
        if (!forwarding.isStopping()) {
            JobKind.HAND_OVER_PORTS.execute(() -> ports.forEach(RemotingServer::shutdown));
            closeStore.run();
            releaseAddresses.run();
            file.join().ifPresent(locked -> release(locked, forwarding));
            return;
        }
        try {
            closeStore.run();
            file.join().ifPresent(locked -> {
                release(locked, forwarding);
                JobKind.HAND_OVER_PORTS.execute(() -> handOverWhenWanted(locked, ports));
            });
            forwarding.awaitQuiet(roleChangeMs -> !addressMoves && connections.expectsSends(roleChangeMs));
            if (handedOver || addressMoves) {
                moveProducers();
            }
            forwarding.awaitClientsGone();
        } finally {
            ports.forEach(RemotingServer::shutdown);
        }
    }

    private static void release(HandoverFile locked, ClientForwarding forwarding) {
        try {
            if (forwarding.isStopping()) {
                locked.releaseStore(System.currentTimeMillis() + forwarding.remainingMs());
            } else {
                locked.releaseAll();
            }
        } catch (IOException e) {
            new BrokerLog().warn("cannot tell the next process on this store whether to forward clients", e);
        }
    }

    private void handOverWhenWanted(HandoverFile released, List<RemotingServer> ports) {
        Wait.until(released::arePortsWanted, Wait.UNLIMITED);
        // First, because the next process continues as soon as the ports are free.
        releaseAddresses.run();
        for (RemotingServer port : ports) {
            connections
                    .listenerAt(port.localListenPort())
                    .ifPresentOrElse(listener -> listener.close().awaitUninterruptibly(), port::shutdown);
        }
        handedOver = true;
        connections.ofBrokersAndTools().forEach(CallsInFlight::closeWhenIdle);
        new BrokerLog().info("the next process takes the ports over; connected clients are forwarded until they leave");
    }

    /** Makes the remaining producers reconnect between two sends. Their route does not change if it leads to the master again. */
    private void moveProducers() {
        List<Channel> producers = connections.ofProducers();
        producers.forEach(CallsInFlight::closeWhenIdle);
        Wait.until(() -> producers.stream().noneMatch(Channel::isActive), CALL_MS);
    }

    private static RemotingServer closedPort() {
        return (RemotingServer) Proxy.newProxyInstance(
                RemotingServer.class.getClassLoader(),
                new Class<?>[] {RemotingServer.class},
                (proxy, method, arguments) -> null);
    }
}
