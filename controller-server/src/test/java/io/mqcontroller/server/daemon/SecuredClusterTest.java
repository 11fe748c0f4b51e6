package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.mqctl.MqctlRun;
import io.mqcontroller.proto.controller.AlterSyncStateSetRequest;
import io.mqcontroller.proto.controller.ApplyBrokerIdRequest;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupRequest;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.NextBrokerIdRequest;
import io.mqcontroller.proto.controller.RegisterRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.Login;
import io.mqcontroller.wire.client.ToolConnection;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.FrameReader;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.HeaderType;
import io.mqcontroller.wire.tls.CertificateTemplate;
import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two controllers start with the files of {@code mqctl security init}, so a leader proves that they accept each other. */
@Tag("extended")
class SecuredClusterTest {
    private static final int NO_PERMISSION = 16;
    private static final String REQUIRES = "the cluster requires TLS or credentials";
    private static final List<ControllerDaemon> DAEMONS = new ArrayList<>();
    private static final List<String> FAULTS = new CopyOnWriteArrayList<>();

    @TempDir
    static Path folder;

    private static Path files;
    private static Endpoint endpoint;
    private static CertifiedKey selfSigned;

    @TempDir
    Path home;

    @BeforeAll
    static void start() throws Exception {
        String peers;
        try (ServerSocket one = new ServerSocket(0);
                ServerSocket other = new ServerSocket(0)) {
            endpoint = new Endpoint("127.0.0.1", one.getLocalPort());
            peers = "n0-" + endpoint + ";n1-127.0.0.1:" + other.getLocalPort();
        }
        Path conf = Files.write(
                folder.resolve("controller.conf"),
                List.of(
                        "controllerDLegerGroup=c",
                        "controllerDLegerPeers=" + peers,
                        "controllerDLegerSelfId=n0",
                        "controllerStorePath=" + folder.resolve("store"),
                        "diskReserveMegabytes=1",
                        "bindAddress=127.0.0.1",
                        "httpListenPort=0"));
        Path broker = Files.writeString(folder.resolve("broker.conf"), "brokerClusterName=C\nbrokerName=a\n");
        Path written = folder.resolve("written");
        files = folder.resolve("installed");
        MqctlRun init = MqctlRun.of(
                folder, "security", "init", "-c", conf, "--broker", broker, "--out", written, "--install-dir", files);
        assertEquals(0, init.exitCode(), init.text());
        Files.move(written, files);
        selfSigned = new CertificateTemplate("other", List.of(), 1, false).issue(Optional.empty());
        Files.writeString(folder.resolve("other-ca.pem"), Certificates.write(selfSigned.chain()));
        for (String id : List.of("n0", "n1")) {
            DAEMONS.add(ControllerDaemon.start(
                    ConfigLoader.load(Optional.of(confOf(id)), Map.of(), "/nowhere"),
                    "test",
                    (what, cause) -> FAULTS.add(what + ": " + cause)));
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        MqctlRun.of(folder, "-c", confOf("n1"), "group", "list").exitCode() == 0);
    }

    @AfterAll
    static void stop() {
        DAEMONS.forEach(ControllerDaemon::close);
        assertEquals(List.of(), FAULTS);
    }

    private static Path confOf(String id) {
        return files.resolve("controller-" + id + "/controller.conf");
    }

    private MqctlRun mqctl(String words) {
        String filled = words.replace("ADMIN", files.resolve("operator-admin").toString())
                .replace("GROUP", files.resolve("group-C-a").toString())
                .replace("ENDPOINT", endpoint.toString());
        return MqctlRun.of(home, (Object[]) filled.split(" "));
    }

    private void assertRun(int exitCode, String expected, String words) {
        MqctlRun run = mqctl(words);
        assertEquals(exitCode, run.exitCode(), run.text());
        assertTrue(run.text().contains(expected), run.text());
    }

    @ParameterizedTest
    @CsvSource({
        "status, 3, the controller requires TLS",
        "status --tls, 3, needs the role",
        "status --ca ADMIN/ca.pem --user admin --secret-file ADMIN/ca.pem, 3, admin",
        "status --cert GROUP/cert.pem --key GROUP/key.pem, 3, is a broker",
        "status --ca ADMIN/../../other-ca.pem, 3, TLS failed",
        "health, 2, the controller requires TLS",
        "doctor, 3, --ca",
        "features --tls, 3, --ca",
        "group list, 3, the controller requires TLS",
        "group list --tls, 4, needs the role",
        "security check, 1, the controller requires TLS"
    })
    void aClientWithoutCredentialsIsToldThatTheClusterRequiresThem(String words, int exitCode, String cause) {
        MqctlRun run = mqctl(words + " --endpoints ENDPOINT");
        assertEquals(exitCode, run.exitCode(), run.text());
        assertTrue(run.text().contains(REQUIRES) && run.text().contains(cause), run.text());
        assertFalse(
                run.text().contains("controllers are running")
                        || run.text().contains("check the address")
                        || run.text().contains("no client sent"),
                run.text());
    }

    @Test
    void aContextKeepsItsCredentialsForItsOwnControllers() throws IOException {
        assertRun(
                0,
                "Saved the context",
                "context add a --endpoints ENDPOINT --ca ADMIN/ca.pem --cert ADMIN/cert.pem --key ADMIN/key.pem");
        assertRun(
                0,
                "Saved the context",
                "context add b --endpoints ENDPOINT --ca ADMIN/ca.pem --user admin --secret-file ADMIN/secret");
        assertRun(0, "demanded", "security");
        assertRun(0, "", "--context b group list");
        assertRun(0, "", "--context b --endpoints ENDPOINT group list");
        assertRun(4, "is a broker", "group list --cert GROUP/cert.pem --key GROUP/key.pem");
        assertRun(3, "MQCTL_ENDPOINTS", "group list --endpoints ENDPOINT");
        assertRun(0, "secret-file", "context list -o json");
        String secret = Files.readString(files.resolve("operator-admin/secret")).strip();
        assertFalse(Files.readString(home.resolve(".config/mqctl/contexts")).contains(secret));

        assertRun(0, "Saved the context", "context add a --endpoints ENDPOINT");
        assertRun(3, REQUIRES, "group list");
    }

    @ParameterizedTest
    @CsvSource({"self-signed, TLS failed", "broker, not a controller certificate"})
    void mqctlSendsNothingToAFalseController(String certificate, String cause) throws Exception {
        CertifiedKey shown = certificate.equals("broker") ? brokersKey() : selfSigned;
        try (ServerSocket port = ToolTls.context(List.of(), Optional.of(shown))
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port.setSoTimeout(30_000);
            CompletableFuture<MqctlRun> run = CompletableFuture.supplyAsync(
                    () -> mqctl("-c " + confOf("n0") + " group list --endpoints 127.0.0.1:" + port.getLocalPort()));
            assertEquals(-1, firstByte(port.accept()));
            assertEquals(3, run.get().exitCode(), run.get().text());
            assertTrue(run.get().text().contains(cause), run.get().text());
        }
    }

    private static int firstByte(Socket accepted) {
        try (accepted) {
            accepted.setSoTimeout(30_000);
            return accepted.getInputStream().read();
        } catch (IOException closedByMqctl) {
            return -1;
        }
    }

    private static CertifiedKey brokersKey() throws IOException {
        Path group = files.resolve("group-C-a");
        return CertifiedKey.read(group.resolve("cert.pem"), group.resolve("key.pem"), Optional.empty());
    }

    private static SSLSocketFactory asBroker() throws IOException {
        return ToolTls.context(Certificates.read(files.resolve("group-C-a/ca.pem")), Optional.of(brokersKey()))
                .getSocketFactory();
    }

    @ParameterizedTest
    @CsvSource({"C, a, false", "C, b, true", "Other, a, true"})
    void aGroupsCertificateCountsOnlyForThatGroupInTheAgentsProtocol(String cluster, String name, boolean rejected)
            throws Exception {
        GroupName group =
                GroupName.newBuilder().setCluster(cluster).setBrokerName(name).build();
        Login login = new Login(Optional.of(asBroker()), true, Optional.empty());
        try (ToolConnection connection = new Controllers(List.of(endpoint), 20_000, "test", login).connect(endpoint)) {
            for (ClientFrame.Builder request : List.of(
                    ClientFrame.newBuilder()
                            .setNextBrokerId(NextBrokerIdRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder()
                            .setApplyBrokerId(ApplyBrokerIdRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder()
                            .setRegister(RegisterRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder()
                            .setHeartbeat(HeartbeatRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder()
                            .setAlterSyncStateSet(
                                    AlterSyncStateSetRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder()
                            .setBrokerEnded(BrokerEndedRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder()
                            .setElectMaster(ElectMasterRequest.newBuilder().setGroup(group)),
                    ClientFrame.newBuilder().setGroup(GroupRequest.newBuilder().setGroup(group)))) {
                StatusCode code = connection.call(request, 20_000).getStatus().getCode();
                assertEquals(rejected, code == StatusCode.NO_PERMISSION, request.getKindCase() + ": " + code);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"C, a, false", "'', a, false", "C, b, true", "'', b, true", "Other, a, true"})
    void aGroupsCertificateCountsOnlyForThatGroupInRocketMqsProtocol(String cluster, String name, boolean rejected)
            throws Exception {
        SSLSocketFactory sockets = asBroker();
        for (int code : List.of(904, 1001, 1002, 1003, 1004, 1005, 1012, 1013)) {
            try (Socket socket = sockets.createSocket(endpoint.host(), endpoint.port())) {
                int answer = call(
                        socket, Answer.of(code, "").with("clusterName", cluster).with("brokerName", name));
                assertEquals(rejected && code != 1005, answer == NO_PERMISSION, code + ": " + answer);
            }
        }
    }

    private static int call(Socket socket, Answer request) throws Exception {
        socket.setSoTimeout(20_000);
        ByteBuf frame =
                FrameWriter.write(UnpooledByteBufAllocator.DEFAULT, HeaderType.JSON, request, 1, FrameWriter.REQUEST);
        frame.readBytes(socket.getOutputStream(), frame.readableBytes()).release();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        ByteBuf response = Unpooled.buffer().writeInt(length).writeBytes(in.readNBytes(length));
        try {
            return new FrameReader().read(response, FrameReader.MAX_FRAME_BYTES).code();
        } finally {
            response.release();
        }
    }

    @Test
    void onlyTheOwnerMayReadKeysAndSecrets() throws IOException {
        try (Stream<Path> all = Files.walk(files)) {
            for (Path file : all.filter(path -> !path.equals(files)).toList()) {
                boolean isPublic =
                        Stream.of("cert.pem", "ca.pem", "tls.properties").anyMatch(file::endsWith);
                String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
                assertTrue(isPublic || mode.endsWith("------"), file + " " + mode);
            }
        }
        assertFalse(
                Files.readString(confOf("n0")).contains("secretKey"), "with the brokers' secret no limit would hold");
    }

    @Test
    void renewalKeepsLimitsSettingsAndModes() throws IOException {
        Path copy = home.resolve("copy");
        try (Stream<Path> all = Files.walk(files)) {
            for (Path file : all.toList()) {
                Files.copy(file, copy.resolve(files.relativize(file).toString()));
            }
        }
        Path key = copy.resolve("group-C-a/key.pem");
        String before = Files.readString(key);
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));

        assertRun(0, "group-C-a", "cert renew -c " + confOf("n0") + " --out " + copy);

        assertNotEquals(before, Files.readString(key));
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
        assertRun(0, "mqcontroller://c/broker/C-a/C/a", "cert show -o json " + key.resolveSibling("cert.pem"));
        assertFalse(Files.exists(copy.resolve("broker")), "no certificate for all groups");
        assertTrue(
                Files.readString(copy.resolve("controller-n0/tls.properties")).contains("tls.server.mode=enforcing"));
        assertRun(
                0,
                "",
                "group list --endpoints ENDPOINT --ca ADMIN/ca.pem --cert " + copy + "/operator-admin/cert.pem --key "
                        + copy + "/operator-admin/key.pem");
    }

    @ParameterizedTest
    @CsvSource({
        "brokerClusterName=C, '', has no brokerName",
        "brokerName=a;USETLS=false, '', sets USETLS",
        "brokerName=a;masterLeaseMode = safe., '', masterLeaseMode must be",
        "brokerName=a, --operator ../x, is not a valid certificate name",
        "brokerName=a, --broker FILE, second file for the group DefaultCluster/a",
        "brokerName=a, --days 0, --days must be at least 1"
    })
    void wrongInputWritesNothing(String lines, String more, String error) throws IOException {
        Path broker = Files.writeString(home.resolve("broker.conf"), lines.replace(';', '\n'));
        MqctlRun run = mqctl("security init -c " + folder.resolve("controller.conf") + " --broker " + broker + " --out "
                + home.resolve("out") + " " + more.replace("FILE", broker.toString()));
        assertTrue(run.exitCode() != 0 && run.text().contains(error), run.text());
        assertFalse(Files.exists(home.resolve("out")));
    }

    @Test
    void theCheckSaysThatAControllerWithoutUsersChecksNothing() throws Exception {
        try (TestDaemons open = new TestDaemons(home, 1)) {
            assertRun(0, "checks no requests", "security check --endpoints 127.0.0.1:" + open.ports.get(0));
        }
    }

    @Test
    void theCheckOfAnOpenClusterDoesNotCountItsOwnRequests() throws Exception {
        try (TestDaemons open =
                new TestDaemons(home, 1, "initAuthenticationUser={\"username\":\"alice\",\"password\":\"of-alice\"}")) {
            String at = " --endpoints 127.0.0.1:" + open.ports.get(0);
            assertRun(0, "no client sent", "security check" + at);
            assertRun(0, "no client sent", "security check" + at);
            assertRun(0, "", "status" + at);
            assertRun(1, "node status", "security check" + at);
        }
    }
}
