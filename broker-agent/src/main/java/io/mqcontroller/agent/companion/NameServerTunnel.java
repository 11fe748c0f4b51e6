package io.mqcontroller.agent.companion;

import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;

/**
 * Carries a broker's connection from a loopback port to one name server, and keeps the name server's end open for a while after the
 * broker's end has closed. A name server drops a broker as soon as the connection of its last registration closes. A client that then
 * fetched its routes would find no master, and fail its sends without trying the companion.
 */
@NullMarked
final class NameServerTunnel implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    /** The broker uses one. The others linger. */
    private static final int MAX_CONNECTIONS = 8;

    private final String nameServer;
    private final long lingerMs;
    private final ServerSocket port;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    NameServerTunnel(String nameServer, long lingerMs) throws IOException {
        this.nameServer = nameServer;
        this.lingerMs = lingerMs;
        port = new ServerSocket(0, MAX_CONNECTIONS, InetAddress.getByName(NameServerTunnels.HOST));
        start(this::accept);
    }

    int port() {
        return port.getLocalPort();
    }

    private void accept() {
        try (port) {
            while (true) {
                Socket broker = port.accept();
                // Only a reset makes RocketMQ's client give up its pending calls.
                broker.setSoLinger(true, 0);
                if (connections.tryAcquire()) {
                    start(() -> carry(broker));
                } else {
                    broker.close();
                }
            }
        } catch (IOException closed) {
            // The broker then registers directly.
        }
    }

    private void carry(Socket broker) {
        try (broker;
                Socket upstream = new Socket(Proxy.NO_PROXY)) {
            // An outdated registration must not arrive when a partition heals.
            upstream.setSoLinger(true, 0);
            upstream.connect(
                    new InetSocketAddress(Addresses.host(nameServer), Addresses.port(nameServer)), CONNECT_TIMEOUT_MS);
            start(() -> copy(upstream, broker, broker));
            copy(broker, upstream, broker);
            Thread.sleep(lingerMs);
        } catch (IOException unreachable) {
            // The broker tries directly, and logs the reason.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            connections.release();
        }
    }

    private static void copy(Socket from, Socket to, Socket closedAfterwards) {
        try (closedAfterwards) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException reset) {
            // It ends the connection like an orderly close.
        }
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "name-server-tunnel");
        thread.setDaemon(true);
        thread.start();
    }

    /** Closes the port. Open connections continue. */
    @Override
    public void close() throws IOException {
        port.close();
    }
}
