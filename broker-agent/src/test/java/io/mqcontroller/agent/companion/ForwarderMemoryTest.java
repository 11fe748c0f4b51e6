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
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forwards responses to consumers that do not read them. */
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
                PortForwarder forwarder = PortForwarder.open(address, BOUND)) {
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
