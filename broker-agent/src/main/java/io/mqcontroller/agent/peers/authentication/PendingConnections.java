package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.peers.tls.Link;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/**
 * Holds new connections to the replication port until they are accepted or rejected, each on a thread of its own. That thread
 * then serves the slave, so a connection that a probe has left ready needs no new one.
 */
public final class PendingConnections {
    static final int MAX_PENDING = 64;

    private static final long TIMEOUT_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final Replicator replicator;
    /** With their sources, oldest first. */
    private final Map<Thread, InetAddress> pending = new LinkedHashMap<>();

    /** Replicates over an accepted connection, and returns when that is over. */
    public interface Replicator {
        void serve(Link link, SlaveHandshake handshake) throws IOException;
    }

    public PendingConnections(Replicator replicator) {
        this.replicator = replicator;
    }

    /** Does not block. */
    public synchronized void add(SocketChannel channel, ReplicaAuthenticator authenticator) throws IOException {
        if (pending.size() >= MAX_PENDING) {
            // From the busiest source, so that a flood displaces itself and not a slave.
            List<InetAddress> sources = List.copyOf(pending.values());
            drop(Collections.max(
                    pending.keySet(),
                    Comparator.comparingInt(thread -> Collections.frequency(sources, pending.get(thread)))));
        }
        Thread thread = OwnThread.REPLICATION_PORT.newThread(() -> decide(channel, authenticator));
        try {
            thread.start();
            pending.put(thread, channel.socket().getInetAddress());
        } catch (OutOfMemoryError noThread) {
            closeQuietly(channel);
            throw new IOException("no thread can be started; raise TasksMax or ulimit -u", noThread);
        }
    }

    /** Closes the connections that are not accepted yet. */
    public synchronized void close() {
        List.copyOf(pending.keySet()).forEach(this::drop);
    }

    private void drop(Thread thread) {
        pending.remove(thread);
        thread.interrupt();
    }

    /** False if the connection of this thread was dropped. */
    private synchronized boolean finish() {
        return pending.remove(Thread.currentThread()) != null;
    }

    private void decide(SocketChannel channel, ReplicaAuthenticator authenticator) {
        try (Link link = new Link(channel, TIMEOUT_MS)) {
            Optional<SlaveHandshake> handshake = authenticator.accept(link);
            // After finish() no interrupt comes, which would close a file of the store.
            if (handshake.isPresent() && finish()) {
                replicator.serve(link, handshake.get());
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("agent: a connection to the replication port ended before it was accepted", e);
        } finally {
            finish();
        }
    }

    private static void closeQuietly(Closeable connection) {
        try {
            connection.close();
        } catch (IOException e) {
            // It is of no use any more either way.
        }
    }
}
