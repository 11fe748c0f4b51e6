package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.peers.ProxyHeader;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;

/**
 * Accepts connections at some ports and forwards their bytes to another address, behind a {@link ProxyHeader} that names the client.
 * Connections that arrive before that address is known wait for it. Requests between agents are not forwarded. One thread.
 */
public final class PortForwarder implements AutoCloseable {
    /** Clients wait this long for a response. */
    private static final long CALL_MS = 3_000;

    /** How long a connection waits for the address. It covers an election of the leader too, and leaves a second for the promotion. */
    private static final long HOLD_MS = 2_000;

    /** At the end of a drain, the silence after a response that counts as a pause between calls. It shrinks to 0 for busy clients. */
    private static final long PAUSE_MS = 50;

    private static final long DRAIN_TURN_MS = 2;
    static final int BUFFER_BYTES = 64 * 1024;

    /** A quarter of the companion's heap. */
    private static final int MAX_OWED_BYTES = 16 << 20;

    /** The size of a read beyond that bound. Stopping all reads would let a few stuck consumers block every client. */
    static final int SMALL_READ_BYTES = 1024;

    /** Each takes about 2 KiB of the heap, and a small read. */
    private static final int MAX_CONNECTIONS = 8_192;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Selector selector;
    private final int maxOwedBytes;
    private final int maxConnections;
    private final List<ServerSocketChannel> ports = new ArrayList<>();
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    /** The clients that have not begun their first request, oldest first. */
    private final SequencedSet<End> unstarted = new LinkedHashSet<>();

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private InetSocketAddress target;
    private long owedBytes;
    private int connections;

    private record Waiting(SocketChannel client, long sinceNanos) {}

    /** One end of a connection that is passed through. */
    private static final class End {
        final SocketChannel channel;
        End other;
        /** What a client has sent before its first request begins: part of a PROXY header, or all of it. Null after that. */
        ByteBuffer preamble;

        SelectionKey key;
        /** What this end does not take now; until it does nothing is read from the other. */
        ByteBuffer owed = NOTHING;

        long usedNanos = System.nanoTime();
        boolean isClient;
        boolean spokeLast;
        boolean closed;

        End(SocketChannel channel) {
            this.channel = channel;
        }
    }

    private PortForwarder(Selector selector, int maxOwedBytes, int maxConnections) {
        this.maxOwedBytes = maxOwedBytes;
        this.maxConnections = maxConnections;
        this.selector = selector;
    }

    /** @throws IOException when the port can't be had: another process listens there */
    public static PortForwarder open(InetSocketAddress address) throws IOException {
        return open(address, MAX_OWED_BYTES, MAX_CONNECTIONS);
    }

    static PortForwarder open(InetSocketAddress address, int maxOwedBytes, int maxConnections) throws IOException {
        PortForwarder forwarder = new PortForwarder(Selector.open(), maxOwedBytes, maxConnections);
        try {
            forwarder.listenAt(address);
            return forwarder;
        } catch (IOException e) {
            forwarder.close();
            throw e;
        }
    }

    /** @throws IOException if another process listens there */
    public void listenAt(InetSocketAddress address) throws IOException {
        ServerSocketChannel port = ServerSocketChannel.open();
        try {
            // Connections of the process that had the port before are still being closed.
            port.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            port.bind(address, 1024);
            port.configureBlocking(false);
            port.register(selector, SelectionKey.OP_ACCEPT);
            ports.add(port);
        } catch (IOException e) {
            port.close();
            throw e;
        }
    }

    SocketAddress address() throws IOException {
        return ports.get(0).getLocalAddress();
    }

    private void closePorts() throws IOException {
        for (ServerSocketChannel port : ports) {
            port.close();
        }
    }

    /** Passes new connections, and those that wait, on to this address. */
    public void passTo(InetSocketAddress address) throws IOException {
        target = address;
        for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
            connect(next.client());
        }
    }

    /** Carries what comes for this long. */
    public void work(long ms) throws IOException {
        long beganNanos = System.nanoTime();
        for (long left = ms; left > 0; left = ms - Clock.msSince(beganNanos)) {
            selector.select(this::serve, left);
            while (!waiting.isEmpty() && Clock.msSince(waiting.peek().sinceNanos()) > HOLD_MS) {
                reset(waiting.poll().client());
            }
        }
    }

    /**
     * Frees the ports immediately, but carries each connection until it is idle, because closing it would fail the sends in flight.
     * After this time a short pause is enough, because TLS hides which calls are in flight. Returns when no connection is left.
     */
    public void drain(long ms) throws IOException {
        long beganNanos = System.nanoTime();
        closePorts();
        do {
            work(DRAIN_TURN_MS);
            long overdueMs = Clock.msSince(beganNanos) - ms;
            for (SelectionKey key : selector.keys()) {
                if (key.attachment() instanceof End end && end.isClient && isIdle(end, overdueMs)) {
                    abort(end);
                }
            }
        } while (!selector.keys().isEmpty() && Clock.msSince(beganNanos) - CALL_MS < ms);
    }

    private static boolean isIdle(End client, long overdueMs) {
        long silentMs = Clock.msSince(client.usedNanos);
        boolean answered = !client.spokeLast && !client.owed.hasRemaining();
        return silentMs > CALL_MS
                || (overdueMs >= 0 && answered && silentMs >= PAUSE_MS * (CALL_MS - overdueMs) / CALL_MS);
    }

    /** Only a reset makes the Java client 4.9 give up its pending calls. */
    private static void reset(SocketChannel connection) {
        try (connection) {
            connection.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (IOException alreadyClosed) {
            // It is of no use any more either way.
        }
    }

    /** Resets only the client's end. The master's may still have one-way requests to deliver. */
    private void abort(End end) {
        reset(end.isClient ? end.channel : end.other.channel);
        close(end);
    }

    private void serve(SelectionKey key) {
        if (key.attachment() instanceof End end) {
            end.usedNanos = System.nanoTime();
            end.other.usedNanos = end.usedNanos;
            try {
                carry(end);
            } catch (IOException broken) {
                if (end.preamble == null) {
                    abort(end);
                } else {
                    close(end);
                }
            }
        } else {
            accept((ServerSocketChannel) key.channel());
        }
    }

    private void accept(ServerSocketChannel port) {
        try {
            for (SocketChannel client = port.accept(); client != null; client = port.accept()) {
                if (!makeRoomForConnection()) {
                    reset(client);
                } else if (target == null) {
                    waiting.add(new Waiting(client, System.nanoTime()));
                } else {
                    connect(client);
                }
            }
        } catch (IOException tooManyFiles) {
            // The client's connection stays in the port's queue, and is taken when others have ended.
        }
    }

    /** A real client sends a request as soon as it has connected, so connections that only take a place displace each other. */
    private boolean makeRoomForConnection() {
        if (connections >= maxConnections && !unstarted.isEmpty()) {
            abort(unstarted.getFirst());
        }
        return connections + waiting.size() < maxConnections;
    }

    private void connect(SocketChannel accepted) throws IOException {
        SocketChannel toMaster;
        try {
            toMaster = SocketChannel.open();
        } catch (IOException tooManyFiles) {
            // So that the client asks elsewhere, instead of waiting here.
            accepted.close();
            return;
        }
        End client = new End(accepted);
        End master = new End(toMaster);
        connections++;
        unstarted.add(client);
        client.preamble = NOTHING;
        client.isClient = true;
        client.other = master;
        master.other = client;
        try {
            for (End end : new End[] {client, master}) {
                end.channel.configureBlocking(false);
                end.channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                end.key = end.channel.register(selector, 0, end);
            }
            master.key.interestOps(SelectionKey.OP_CONNECT);
            if (master.channel.connect(target)) {
                begin(master);
            }
        } catch (IOException refused) {
            abort(client);
        }
    }

    private static void begin(End master) {
        master.key.interestOps(SelectionKey.OP_READ);
        master.other.key.interestOps(SelectionKey.OP_READ);
    }

    private void carry(End end) throws IOException {
        if (!end.key.isValid()) {
            return; // the other end was closed a moment ago, and this one with it
        }
        if (end.key.isConnectable() && end.channel.finishConnect()) {
            begin(end);
            return;
        }
        if (end.key.isWritable()) {
            end.channel.write(end.owed);
            if (!end.owed.hasRemaining()) {
                release(end);
                end.key.interestOpsAnd(~SelectionKey.OP_WRITE);
                end.other.key.interestOpsOr(SelectionKey.OP_READ);
            }
        }
        if (end.key.isReadable()) {
            passOn(end);
        }
    }

    private void passOn(End from) throws IOException {
        from.spokeLast = true;
        from.other.spokeLast = false;
        buffer.clear();
        if (from.preamble != null) {
            buffer.put(from.preamble);
        }
        if (owedBytes >= maxOwedBytes) {
            buffer.limit(Math.max(buffer.position(), SMALL_READ_BYTES));
        }
        // A PROXY header that fills the buffer, or the small read beyond the bound, is rejected.
        if (!buffer.hasRemaining() || from.channel.read(buffer) < 0) {
            close(from);
        } else if (from.preamble == null) {
            write(from.other, buffer.flip());
        } else {
            boolean gone = readsEnd(from);
            passOnFirst(from, buffer.flip(), gone);
        }
    }

    /** Reads what else has arrived, and returns whether the client has closed its connection behind that. */
    private boolean readsEnd(End client) {
        try {
            return client.channel.read(buffer) < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    private void passOnFirst(End client, ByteBuffer received, boolean gone) throws IOException {
        Optional<ProxyHeader> header =
                ProxyHeader.forClient((InetSocketAddress) client.channel.getRemoteAddress(), received);
        if (header.isEmpty() || !received.hasRemaining()) {
            owedBytes += received.limit() - client.preamble.capacity();
            client.preamble = copyOf(received.rewind());
            return;
        }
        ByteBuffer requests = gone ? OneWayRequests.of(received) : received;
        if (!requests.hasRemaining() || FirstRequest.isOfAgent(requests)) {
            close(client);
        } else {
            endPreamble(client);
            byte[] encoded = header.get().encode();
            write(
                    client.other,
                    ByteBuffer.allocate(encoded.length + requests.remaining())
                            .put(encoded)
                            .put(requests)
                            .flip());
        }
    }

    private void endPreamble(End end) {
        if (unstarted.remove(end)) {
            owedBytes -= end.preamble.capacity();
            end.preamble = null;
        }
    }

    private void write(End to, ByteBuffer bytes) throws IOException {
        to.channel.write(bytes);
        if (bytes.hasRemaining()) {
            to.owed = copyOf(bytes);
            owedBytes += to.owed.capacity();
            to.other.key.interestOpsAnd(~SelectionKey.OP_READ);
            to.key.interestOpsOr(SelectionKey.OP_WRITE);
        }
    }

    private void release(End end) {
        owedBytes -= end.owed.capacity();
        end.owed = NOTHING;
    }

    /** The heap that is taken by PROXY headers, and by bytes which their receiver does not read yet. */
    long owedBytes() {
        return owedBytes;
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
    }

    private void close(End end) {
        connections -= end.closed ? 0 : 1;
        for (End each : new End[] {end, end.other}) {
            each.closed = true;
            endPreamble(each);
            release(each);
            try {
                each.channel.close();
            } catch (IOException e) {
                // It is of no use any more either way.
            }
        }
    }

    /** Closes the ports and all connections. */
    @Override
    public void close() throws IOException {
        closePorts();
        for (SelectionKey key : selector.keys()) {
            if (key.channel() instanceof SocketChannel connection) {
                reset(connection);
            }
        }
        for (Waiting left : waiting) {
            reset(left.client());
        }
        selector.close();
    }
}
