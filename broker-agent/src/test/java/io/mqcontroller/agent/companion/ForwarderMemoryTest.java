package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forwards for clients that do not read their responses, or never finish their PROXY header. */
@NullMarked
@Tag("extended")
class ForwarderMemoryTest {
    private static final int CONSUMERS = 8;
    private static final int BOUND = 1;

    private final List<SocketChannel> consumers = new ArrayList<>();
    private final List<SocketChannel> served = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (SocketChannel channel : consumers) {
            channel.close();
        }
        for (SocketChannel channel : served) {
            channel.close();
        }
    }

    @Test
    void stuckConsumersTakeBoundedMemoryAndReleaseIt() throws IOException {
        InetSocketAddress address;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = (InetSocketAddress) free.getLocalSocketAddress();
        }
        try (ServerSocketChannel master =
                        ServerSocketChannel.open().bind(new InetSocketAddress(address.getAddress(), 0));
                PortForwarder forwarder = PortForwarder.open(address, BOUND, CONSUMERS)) {
            forwarder.passTo((InetSocketAddress) master.getLocalAddress());
            master.configureBlocking(false);
            for (int i = 0; i < CONSUMERS; i++) {
                consumers.add(SocketChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 4_096));
                consumers.get(i).connect(address);
                SocketChannel accepted = null;
                for (int turn = 0; accepted == null && turn < 60_000; turn++) {
                    forwarder.work(1);
                    accepted = master.accept();
                }
                served.add(accepted);
                sendUntilStuck(served.get(i), forwarder);
            }
            assertTrue(
                    forwarder.owedBytes() <= PortForwarder.BUFFER_BYTES + CONSUMERS * PortForwarder.SMALL_READ_BYTES,
                    forwarder.owedBytes() + " bytes");

            close();
            for (int turn = 0; forwarder.owedBytes() > 0 && turn < 60_000; turn++) {
                forwarder.work(1);
            }
            assertEquals(0, forwarder.owedBytes());
        }
    }

    @ParameterizedTest
    @CsvSource({"60000,100", "0,4"})
    void unfinishedHeadersTakeBoundedMemoryAndKeepNoClientOut(int headerBytes, int maxConnections) throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ServerSocketChannel master = ServerSocketChannel.open().bind(anyPort);
                PortForwarder forwarder = PortForwarder.open(anyPort, 2_000, maxConnections)) {
            forwarder.passTo((InetSocketAddress) master.getLocalAddress());
            master.configureBlocking(false);
            for (int i = 0; i < CONSUMERS; i++) {
                connect(forwarder, master);
                ByteBuffer header = ByteBuffer.allocate(16 + headerBytes)
                        .put("\r\n\r\n\0\r\nQUIT\n\041\021".getBytes(StandardCharsets.US_ASCII))
                        .putShort((short) 65_000)
                        .clear();
                workUntil(forwarder, () -> hasSent(consumers.getLast(), header));
            }
            // Of the long headers, the first fits.
            long rejected = headerBytes > 0 ? CONSUMERS - 1 : CONSUMERS - maxConnections;
            workUntil(
                    forwarder,
                    () -> consumers.stream()
                                    .filter(ForwarderMemoryTest::isClosed)
                                    .count()
                            >= rejected);
            assertTrue(forwarder.owedBytes() <= PortForwarder.BUFFER_BYTES, forwarder.owedBytes() + " bytes");

            connect(forwarder, master);
            consumers.getLast().write(StandardCharsets.US_ASCII.encode("PROXY UNKNOWN\r\nrequest"));
            ByteBuffer forwarded = ByteBuffer.allocate(1_000);
            workUntil(forwarder, () -> served.getLast().read(forwarded) > 0);
            assertTrue(StandardCharsets.ISO_8859_1
                    .decode(forwarded.flip())
                    .toString()
                    .endsWith("request"));

            close();
            workUntil(forwarder, () -> forwarder.owedBytes() == 0);
        }
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private static void workUntil(PortForwarder forwarder, Condition condition) throws IOException {
        for (int turn = 0; !condition.holds(); turn++) {
            assertTrue(turn < 20_000, "the forwarder never got there");
            forwarder.work(1);
        }
    }

    private void connect(PortForwarder forwarder, ServerSocketChannel master) throws IOException {
        consumers.add(SocketChannel.open(forwarder.address()));
        consumers.getLast().configureBlocking(false);
        workUntil(forwarder, () -> {
            SocketChannel accepted = master.accept();
            return accepted != null && served.add(accepted);
        });
        served.getLast().configureBlocking(false);
    }

    private static boolean hasSent(SocketChannel client, ByteBuffer bytes) {
        try {
            client.write(bytes);
            return !bytes.hasRemaining();
        } catch (IOException rejected) {
            return true;
        }
    }

    private static boolean isClosed(SocketChannel client) {
        try {
            return client.read(ByteBuffer.allocate(1)) < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    private static void sendUntilStuck(SocketChannel response, PortForwarder forwarder) throws IOException {
        response.configureBlocking(false);
        long before = forwarder.owedBytes();
        ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
        for (int turn = 0; forwarder.owedBytes() <= before && turn < 60_000; turn++) {
            response.write(bytes.clear());
            forwarder.work(1);
        }
        assertTrue(forwarder.owedBytes() > before);
    }
}
