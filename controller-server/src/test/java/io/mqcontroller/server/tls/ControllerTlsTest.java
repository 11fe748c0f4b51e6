package io.mqcontroller.server.tls;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.port.ProtocolInstaller;
import io.mqcontroller.server.port.RpcObserver;
import io.mqcontroller.server.port.RpcServer;
import io.mqcontroller.server.port.RpcSettings;
import io.mqcontroller.wire.tls.CertificateFolder;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.Openssl;
import io.mqcontroller.wire.tls.ToolTls;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests TLS at the controller's port over real sockets, with certificates as {@code mqctl cert} makes them. */
@Tag("extended")
class ControllerTlsTest {
    private static final byte[] REMOTING = {0, 0, 0, 9, 44};

    @TempDir
    static Path certificates;

    @TempDir
    Path folder;

    private final EventLoops loops = EventLoops.start("test", 2);
    private final List<RpcObserver.Turned> turnedAway = new CopyOnWriteArrayList<>();
    private final List<String> causes = new CopyOnWriteArrayList<>();
    private final List<List<String>> clients = new CopyOnWriteArrayList<>();
    private final List<String> takenForControllers = new CopyOnWriteArrayList<>();
    private ControllerTls tls;
    private RpcServer server;

    @BeforeAll
    static void makeCertificates() throws IOException {
        CertificateFolder made = new CertificateFolder(certificates, "c", 30);
        made.makeIssuer();
        made.add("controller", "n0", Optional.of("127.0.0.1"));
        made.add("controller", "n1", Optional.of("127.0.0.1"));
        made.add("operator", "alice", Optional.empty());
        made.write();
        CertificateFolder strangers = new CertificateFolder(certificates.resolve("strangers"), "c", 30);
        strangers.makeIssuer();
        strangers.add("operator", "alice", Optional.empty());
        strangers.write();
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
        loops.close();
    }

    private void start(String settings, long firstBytesTimeoutMs) throws Exception {
        Path file = Files.writeString(folder.resolve("tls.properties"), settings);
        Path conf = Files.writeString(
                folder.resolve("n0.conf"),
                "controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-127.0.0.1:9877\ncontrollerDLegerSelfId=n0\n"
                        + "controllerStorePath=" + folder + "\ntls.config.file=" + file + "\n");
        tls = new ControllerTls(
                ConfigLoader.load(Optional.of(conf), Map.of(), "/nowhere").tls(),
                folder,
                "n0",
                "127.0.0.1"::equals,
                Runnable::run);
        ProtocolInstaller echo = channel -> {
            clients.add(tls.namesOfClient(channel));
            takenForControllers.addAll(tls.namesOfController(channel));
            channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext ctx, Object message) {
                    ctx.writeAndFlush(message);
                }
            });
        };
        server = RpcServer.start(
                new RpcSettings("127.0.0.1", 0, 1_000, firstBytesTimeoutMs, 9880),
                loops,
                loops,
                echo,
                echo,
                echo,
                tls,
                new RpcObserver() {
                    @Override
                    public void onTurnedAway(Turned reason, String detail) {
                        turnedAway.add(reason);
                        causes.add(detail);
                    }
                });
    }

    private static String filesOf(String holder) throws IOException {
        return Files.readString(certificates.resolve(holder).resolve("tls.properties"));
    }

    private Socket plain() throws IOException {
        Socket socket = new Socket("127.0.0.1", server.address().getPort());
        socket.setSoTimeout(20_000);
        return socket;
    }

    private SSLSocket encrypted(Socket socket, Optional<CertifiedKey> own) throws IOException {
        return (SSLSocket) ToolTls.context(List.of(), own)
                .getSocketFactory()
                .createSocket(socket, "127.0.0.1", server.address().getPort(), true);
    }

    private static Optional<CertifiedKey> keyOf(String holder) throws IOException {
        Path place = certificates.resolve(holder);
        return Optional.of(CertifiedKey.read(place.resolve("cert.pem"), place.resolve("key.pem"), Optional.empty()));
    }

    private static void assertEcho(Socket socket) throws IOException {
        socket.getOutputStream().write(REMOTING);
        InputStream in = socket.getInputStream();
        assertArrayEquals(REMOTING, in.readNBytes(REMOTING.length));
    }

    @Test
    void withoutAnySettingBothPlainAndEncryptedConnectionsAreServed() throws Exception {
        start("", 5_000);
        try (Socket plain = plain();
                Socket encrypted = encrypted(plain(), Optional.empty())) {
            assertEcho(plain);
            assertEcho(encrypted);
        }
        assertTrue(Files.exists(folder.resolve("own.pem")));
    }

    /** A balancer in front of the controllers speaks first, and without TLS. */
    @Test
    void tlsMayBeginBehindAProxyHeader() throws Exception {
        start("", 5_000);
        try (Socket socket = plain()) {
            socket.getOutputStream()
                    .write("PROXY TCP4 192.168.0.1 192.168.0.11 56324 443\r\n".getBytes(StandardCharsets.US_ASCII));
            assertEcho(encrypted(socket, Optional.empty()));
        }
    }

    @Test
    void whereTlsIsDemandedPlainConnectionsAreClosed() throws Exception {
        start("tls.server.mode=enforcing\n", 5_000);
        try (Socket plain = plain();
                Socket encrypted = encrypted(plain(), Optional.empty())) {
            plain.getOutputStream().write(REMOTING);
            assertEquals(-1, plain.getInputStream().read());
            assertEcho(encrypted);
        }
        assertEquals(List.of(RpcObserver.Turned.PLAIN), turnedAway);
    }

    @Test
    void whoBeginsAHandshakeAndGoesQuietIsClosed() throws Exception {
        start(filesOf("controller-n0"), 300);
        List<Socket> half = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            Socket socket = plain();
            socket.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1, 0, 1});
            half.add(socket);
        }
        for (Socket socket : half) {
            assertEquals(-1, socket.getInputStream().read());
            socket.close();
        }
        await().until(() -> server.connections() == 0);
    }

    @Test
    void aClientCanNotHaveTheHandshakeRepeated() throws Exception {
        start("tls.protocols=TLSv1.2\n", 5_000);
        try (SSLSocket socket = encrypted(plain(), Optional.empty())) {
            assertEcho(socket);
            socket.startHandshake();
            assertThrows(IOException.class, () -> assertEcho(socket));
        }
    }

    /** One of another issuer is let in by RocketMQ's default, and is nobody. */
    @Test
    void onlyCertificatesOfTheIssuerSayWhoSomebodyIs() throws Exception {
        start(filesOf("controller-n0"), 5_000);
        connectAs("operator-alice", "strangers/operator-alice");
        assertEquals(List.of(List.of("mqcontroller://c/operator/alice", "alice"), List.of()), clients);
        assertEquals(List.of(), takenForControllers);
    }

    @Test
    void eachTrustedCaVouchesForItsOwnCertificates() throws Exception {
        Path both = Files.writeString(
                folder.resolve("both.pem"),
                Files.readString(certificates.resolve("ca/cert.pem"))
                        + Files.readString(certificates.resolve("strangers/ca/cert.pem")));
        start(
                filesOf("controller-n0")
                        .replace(certificates.resolve("controller-n0/ca.pem").toString(), both.toString()),
                5_000);
        connectAs("operator-alice", "strangers/operator-alice");
        List<String> alice = List.of("mqcontroller://c/operator/alice", "alice");
        assertEquals(List.of(alice, alice), clients);
    }

    @Test
    void anAcceptedPeerIsVerifiedWithTheControllersOwnCa() throws Exception {
        String ofClients = "tls.server.trustCertPath=";
        start(
                filesOf("controller-n0")
                        .replace(
                                ofClients + certificates.resolve("controller-n0"),
                                ofClients + certificates.resolve("strangers/operator-alice")),
                5_000);
        connectAs("controller-n1", "strangers/operator-alice");
        assertEquals(List.of("mqcontroller://c/controller/n1", "127.0.0.1", "n1"), takenForControllers);
    }

    private void connectAs(String... holders) throws IOException {
        for (String holder : holders) {
            try (Socket socket = encrypted(plain(), keyOf(holder))) {
                assertEcho(socket);
            }
        }
    }

    @Test
    void aStrangersCertificateEndsTheConnectionWhereItIsVerified() throws Exception {
        start(filesOf("controller-n0") + "tls.server.authClient=true\n", 5_000);
        try (Socket socket = encrypted(plain(), keyOf("strangers/operator-alice"))) {
            assertThrows(IOException.class, () -> assertEcho(socket));
        }
        await().until(() -> turnedAway.equals(List.of(RpcObserver.Turned.TLS_FAILED)));
    }

    /** Each by the same issuer, but the second; the first has none. */
    @ParameterizedTest
    @CsvSource({
        "'', , it presents no certificate",
        "strangers/operator-alice, , not signed by a CA in tls.server.trustCertPath",
        "expired, -days -1, its certificate has expired",
        "of-a-server, -extfile only-server, Extended key usage does not permit use for TLS client authentication",
    })
    void theLogNamesTheCauseOfEachRefusal(String holder, String madeWith, String cause) throws Exception {
        if (madeWith != null) {
            certify(holder, madeWith);
        }
        start(
                filesOf("controller-n0").replace("auth=optional", "auth=require") + "tls.server.authClient=true\n",
                5_000);
        try (Socket socket = encrypted(plain(), holder.isEmpty() ? Optional.empty() : keyOf(holder))) {
            assertThrows(IOException.class, () -> assertEcho(socket));
        }
        await().untilAsserted(() -> assertEquals(1, causes.size()));
        assertTrue(causes.get(0).contains(cause), causes::toString);
    }

    /** Makes a certificate by the issuer, with something wrong in it that {@code mqctl cert} never does. */
    private static void certify(String holder, String madeWith) throws Exception {
        Path place = Files.createDirectories(certificates.resolve(holder));
        Files.writeString(place.resolve("only-server"), "extendedKeyUsage=serverAuth\n");
        Openssl.run(place, "req -new -newkey rsa:2048 -nodes -subj /CN=x -keyout key.pem -out wish.pem");
        Openssl.run(
                place,
                "x509 -req -in wish.pem -CA ../ca/cert.pem -CAkey ../ca/key.pem -set_serial 7 -out cert.pem "
                        + madeWith);
    }

    @Test
    void changedFilesCountForNewConnectionsAndWrongOnesDoNot() throws Exception {
        start(filesOf("controller-n0"), 5_000);
        Path settings = folder.resolve("tls.properties");
        assertEquals("CN=n0", subjectShown());
        replace(settings, filesOf("controller-n1"));
        tls.look();
        assertEquals("CN=n1", subjectShown());
        assertEquals(Optional.empty(), tls.problem());

        replace(settings, filesOf("controller-n0").replace("controller-n0/key.pem", "controller-n1/key.pem"));
        tls.look();
        assertEquals("CN=n1", subjectShown());
        assertTrue(tls.problem().orElseThrow().contains("is not the key of"), tls.problem()::toString);

        replace(settings, filesOf("operator-alice"));
        tls.look();
        assertEquals("CN=n1", subjectShown());
        assertTrue(tls.problem().orElseThrow().contains("which is not this server"), tls.problem()::toString);

        replace(settings, filesOf("controller-n0"));
        tls.look();
        assertEquals("CN=n0", subjectShown());
        assertEquals(Optional.empty(), tls.problem());
    }

    private static void replace(Path file, String text) throws IOException {
        Path next = Files.writeString(file.resolveSibling("next"), text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private String subjectShown() throws IOException {
        try (SSLSocket socket = encrypted(plain(), Optional.empty())) {
            assertEcho(socket);
            X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return shown.getSubjectX500Principal().getName();
        }
    }
}
