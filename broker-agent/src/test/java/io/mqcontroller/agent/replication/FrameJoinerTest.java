package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FrameJoinerTest {
    private final ByteBuffer header = ByteBuffer.allocate(36);
    private final List<Integer> calls = new ArrayList<>();
    private final FrameJoiner writer = new FrameJoiner(header, List.of(calls::add));
    private SocketChannel master;
    private SocketChannel slave;

    @BeforeEach
    void connect() throws IOException {
        try (ServerSocketChannel port = ServerSocketChannel.open()) {
            port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            slave = SocketChannel.open(port.getLocalAddress());
            master = port.accept();
        }
        master.setOption(StandardSocketOptions.SO_SNDBUF, 128 << 10).configureBlocking(false);
        slave.configureBlocking(false);
    }

    @AfterEach
    void close() throws IOException {
        master.close();
        slave.close();
    }

    @Test
    void aHeartbeatAndAFrameTakeOneCallEach() throws IOException {
        assertTrue(writer.write(master, header));
        header.clear().putInt(4, 100);
        assertTrue(offer(ByteBuffer.allocate(100)));
        assertEquals(List.of(36, 136), calls);
    }

    @Test
    void aFrameThatTheSocketTakesInPartsArrivesIntact() throws IOException {
        byte[] bytes = new byte[4 << 20];
        new Random(1).nextBytes(bytes);
        header.putInt(4, bytes.length);
        ByteBuffer body = ByteBuffer.wrap(bytes);
        ByteBuffer received = ByteBuffer.allocate(36 + bytes.length);

        boolean done = offer(body);
        assertFalse(done);
        while (received.hasRemaining()) {
            slave.read(received);
            done = done || offer(body);
        }

        assertEquals(header.clear(), received.slice(0, 36));
        assertEquals(body.clear(), received.slice(36, bytes.length));
    }

    private boolean offer(ByteBuffer body) throws IOException {
        return writer.write(master, header) && writer.write(master, body);
    }
}
