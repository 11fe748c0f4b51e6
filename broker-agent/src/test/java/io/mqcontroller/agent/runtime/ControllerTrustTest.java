package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.config.BrokerLogin;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.wire.tls.CertificateFolder;
import io.mqcontroller.wire.tls.CertificateTemplate;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker with the files of {@code mqctl cert} dials servers with various certificates, as its agent and its companion do. */
@Tag("extended")
class ControllerTrustTest {
    private static final String FILE_BEFORE = TlsSystemConfig.tlsConfigFile;
    private static final Map<String, CertifiedKey> SERVERS = new HashMap<>();

    @TempDir
    static Path folder;

    @BeforeAll
    static void makeCertificates() throws IOException {
        CertificateFolder made = new CertificateFolder(folder, "c", 30);
        made.makeIssuer();
        made.add("controller", "n0", Optional.of("elsewhere.example"));
        made.add("broker", "broker", Optional.of("127.0.0.1"));
        made.write();
        Optional<CertifiedKey> ca = Optional.of(keyOf("ca"));
        SERVERS.put("controller", keyOf("controller-n0"));
        SERVERS.put("broker", keyOf("broker"));
        SERVERS.put("self-signed", certificate("mqcontroller://c/controller/n0", Optional.empty()));
        SERVERS.put("other cluster", certificate("mqcontroller://other/controller/n0", ca));
        SERVERS.put("no role", certificate("n0.example", ca));
    }

    private static CertifiedKey keyOf(String holder) throws IOException {
        return CertifiedKey.read(
                folder.resolve(holder + "/cert.pem"), folder.resolve(holder + "/key.pem"), Optional.empty());
    }

    private static CertifiedKey certificate(String name, Optional<CertifiedKey> ca) throws IOException {
        return new CertificateTemplate("n0", List.of(name), 30, false).issue(ca);
    }

    /** RocketMQ keeps its settings in static fields. In test mode it ignores the others. */
    @AfterAll
    static void restoreSettings() {
        TlsSystemConfig.tlsConfigFile = FILE_BEFORE;
        TlsSystemConfig.tlsTestModeEnable = true;
    }

    @ParameterizedTest
    @CsvSource({
        "controller, '', ''",
        "no role, '', ''",
        "self-signed, '', not signed by a CA",
        "broker, '', not that of a controller",
        "other cluster, '', not that of a controller",
        "controller, tls.client.authServer=true, ''",
        "broker, tls.client.authServer=true, not that of a controller",
        "self-signed, tls.client.authServer=false, ''"
    })
    void onlyAControllerGetsTheFirstByte(String server, String setting, String rejection) throws Exception {
        Path settings = Files.writeString(
                folder.resolve("tls.properties"), Files.readString(folder.resolve("broker/tls.properties")) + setting);
        TlsSystemConfig.tlsConfigFile = settings.toString();
        TlsSystemConfig.tlsClientAuthServer = false;
        ControllerAccess access = new ControllerAccess(Optional.of(BrokerLogin.tls("C", "g")), Optional.empty());
        Losses losses = new Losses();
        try (ServerSocket port = ToolTls.context(List.of(), Optional.of(SERVERS.get(server)))
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                ControllerConnection connection = new ControllerConnection(
                        "127.0.0.1:" + port.getLocalPort(), access, ControllerCodec.hello("test"), losses)) {
            port.setSoTimeout(30_000);
            connection.open();
            assertEquals(rejection.isEmpty(), receivesAnything(port));
            String reason = losses.reasons.poll(30, TimeUnit.SECONDS);
            assertTrue(reason != null && reason.contains(rejection), reason);
        }
    }

    private static boolean receivesAnything(ServerSocket port) throws IOException {
        Socket accepted = port.accept();
        try (accepted) {
            accepted.setSoTimeout(30_000);
            return accepted.getInputStream().read() >= 0;
        } catch (IOException closedByTheAgent) {
            return false;
        }
    }

    private static final class Losses implements ControllerConnection.Listener {
        final BlockingQueue<String> reasons = new LinkedBlockingQueue<>();

        @Override
        public void greeted(ServerFrame hello) {}

        @Override
        public void received(ServerFrame frame) {}

        @Override
        public void lost(String reason) {
            reasons.add(reason);
        }
    }
}
