package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.peers.ProxyHeader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class PortForwarderTest {
    private static final int TIMEOUT_MS = 20_000;
    /** More than sockets buffer. */
    private static final int MUCH = 20 << 20;

    private final BlockingQueue<InetSocketAddress> targets = new LinkedBlockingQueue<>();
    private final InetSocketAddress address;
    private volatile boolean over;
    private volatile long drainMs;
    private Thread thread;
    private ServerSocket master;

    PortForwarderTest() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = new InetSocketAddress(InetAddress.getLoopbackAddress(), free.getLocalPort());
        }
    }

    @BeforeEach
    void start() throws IOException {
        master = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        master.setSoTimeout(TIMEOUT_MS);
        PortForwarder forwarder = PortForwarder.open(address);
        thread = new Thread(() -> {
            try (forwarder) {
                while (!over) {
                    forwarder.work(10);
                    InetSocketAddress target = targets.poll();
                    if (target != null) {
                        forwarder.passTo(target);
                    }
                }
                forwarder.drain(drainMs);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        thread.start();
    }

    @AfterEach
    void stop() throws Exception {
        over = true;
        thread.join(TIMEOUT_MS);
        master.close();
    }

    private Socket connect() throws IOException {
        Socket client = new Socket(address.getAddress(), address.getPort());
        client.setSoTimeout(TIMEOUT_MS);
        return client;
    }

    private void passOn() {
        targets.add((InetSocketAddress) master.getLocalSocketAddress());
    }

    @Test
    void aClientThatComesBeforeThereIsAMasterWaitsForIt() throws IOException {
        try (Socket client = connect()) {
            client.getOutputStream().write(42);
            passOn();
            try (Socket served = master.accept()) {
                assertHeader(headerOf(client), served);
                assertEquals(42, served.getInputStream().read());
                served.getOutputStream().write(43);
                assertEquals(43, client.getInputStream().read());
            }
            assertEquals(-1, client.getInputStream().read());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE})
    void aRequestInFlightSurvivesTheReturnOfThePort(long remainingMs) throws Exception {
        passOn();
        try (Socket client = connect();
                Socket served = master.accept()) {
            client.getOutputStream().write(42);
            assertHeader(headerOf(client), served);
            drainMs = remainingMs;
            over = true;
            Awaitility.await("the broker can bind its port")
                    .ignoreExceptions()
                    .untilAsserted(() -> new ServerSocket(address.getPort(), 1, address.getAddress()).close());

            served.getOutputStream().write(43);
            assertEquals(43, client.getInputStream().read());
            assertThrows(SocketException.class, client.getInputStream()::read, "an idle connection is reset");
            thread.join(TIMEOUT_MS);
            assertFalse(thread.isAlive());
        }
    }

    private static ProxyHeader headerOf(Socket client) {
        InetSocketAddress own = (InetSocketAddress) client.getLocalSocketAddress();
        return new ProxyHeader(own, own);
    }

    private static void assertHeader(ProxyHeader expected, Socket served) throws IOException {
        served.setSoTimeout(TIMEOUT_MS);
        assertArrayEquals(expected.encode(), served.getInputStream().readNBytes(expected.encode().length));
    }

    @Test
    void aClientBehindALoadBalancerKeepsTheAddressInItsOwnHeader() throws IOException {
        passOn();
        try (Socket client = connect();
                Socket served = master.accept()) {
            client.setTcpNoDelay(true);
            for (byte each : "PROXY TCP4 10.1.2.3 10.0.0.1 4711 10911\r\n*".getBytes(StandardCharsets.US_ASCII)) {
                client.getOutputStream().write(each);
            }
            assertHeader(
                    new ProxyHeader(
                            ProxyHeader.parseAddress("10.1.2.3:4711").orElseThrow(),
                            headerOf(client).peer()),
                    served);
            assertEquals('*', served.getInputStream().read());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROXY UNKNOWN\r\n\0\0\0\22\0\0\0\16{\"code\":19002}", "PROXY TCP4 nonsense\r\n*"})
    void anAgentsRequestBehindAHeaderAndAMalformedHeaderAreNotForwarded(String sent) throws IOException {
        passOn();
        try (Socket client = connect();
                Socket served = master.accept()) {
            client.getOutputStream().write(sent.getBytes(StandardCharsets.US_ASCII));
            assertEquals(-1, client.getInputStream().read());
            assertEquals(-1, served.getInputStream().read());
        }
    }

    /** Each side sends much, and reads only when it has sent all. */
    @Test
    void nothingIsLostWhenTheOtherSideReadsLate() throws Exception {
        passOn();
        byte[] much = new byte[MUCH];
        new Random(1).nextBytes(much);
        try (Socket client = connect();
                Socket served = master.accept()) {
            Thread sender = new Thread(() -> {
                try {
                    client.getOutputStream().write(much);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            sender.start();
            served.getOutputStream().write(7);
            assertEquals(7, client.getInputStream().read());
            assertHeader(headerOf(client), served);
            assertArrayEquals(much, new DataInputStream(served.getInputStream()).readNBytes(MUCH));
            sender.join(TIMEOUT_MS);
        }
    }

    @Test
    void aMasterThatRefusesResetsTheConnection() throws IOException {
        master.close();
        passOn();
        assertThrows(SocketException.class, () -> {
            try (Socket client = connect()) {
                assertEquals(-1, client.getInputStream().read());
            }
        });
    }

    @Test
    void aMastersResetReachesTheClientAsAReset() throws IOException {
        passOn();
        try (Socket client = connect()) {
            try (Socket served = master.accept()) {
                served.setSoLinger(true, 0);
            }
            assertThrows(SocketException.class, client.getInputStream()::read);
        }
    }

    @Test
    void aClientThatWaitsInVainIsReset() throws IOException {
        try (Socket client = connect()) {
            assertThrows(SocketException.class, client.getInputStream()::read);
        }
    }

    @Test
    void onlyTheOneWayRequestsOfAClosedClientAreForwarded() throws IOException {
        byte[] json = frame(0, "{\"code\":10,\"flag\":2}");
        byte[] binary = frame(1, "\0\12\0\0\0\0\0\0\1\0\0\0\2");
        ProxyHeader header;
        try (Socket client = connect()) {
            header = headerOf(client);
            client.getOutputStream().write(frame(0, "{\"code\":10,\"extFields\":{\"flag\":\"2\"},\"flag\":0}"));
            client.getOutputStream().write(json);
            client.getOutputStream().write(frame(1, "\0\12\0\0\0\0\0\0\2\0\0\0\0"));
            client.getOutputStream().write(binary);
        }
        passOn();
        try (Socket served = master.accept()) {
            assertHeader(header, served);
            assertArrayEquals(json, served.getInputStream().readNBytes(json.length));
            assertArrayEquals(binary, served.getInputStream().readAllBytes());
        }
    }

    @Test
    void theHandshakeOfAClosedClientIsNotForwarded() throws IOException {
        try (Socket client = connect()) {
            client.getOutputStream().write(new byte[] {22, 3, 3, 0, 5, 1, 0, 0, 1, 3});
        }
        passOn();
        try (Socket served = master.accept()) {
            assertEquals(-1, served.getInputStream().read());
        }
    }

    private static byte[] frame(int type, String header) {
        return ByteBuffer.allocate(8 + header.length())
                .putInt(4 + header.length())
                .putInt((type << 24) | header.length())
                .put(header.getBytes(StandardCharsets.ISO_8859_1))
                .array();
    }
}
