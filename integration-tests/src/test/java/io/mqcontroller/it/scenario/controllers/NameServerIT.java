package io.mqcontroller.it.scenario.controllers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.BrokerFailover;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Ports;
import io.mqcontroller.it.process.Product;
import io.mqcontroller.it.remoting.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three name servers, each with a controller in its process, as the deployment document of RocketMQ shows them. */
class NameServerIT {
    private static final int GET_ROUTE = 105;
    private static final int UPDATE_NAMESRV_CONFIG = 318;
    private static final int GET_NAMESRV_CONFIG = 319;

    @TempDir
    Path folder;

    @Test
    void controllersInNameServersSwitchMastersAndLosingMostCostsOnlyThat() throws IOException {
        try (TestCluster cluster = TestCluster.of("namesrv")
                .longTimeouts()
                .kind(ControllerKind.OURS_IN_NAME_SERVER)
                .brokerKey("allAckInSyncStateSet", "true")
                .start()) {
            BrokerFailover.run(cluster, Fault.KILLED, "controllers in name servers", () -> {});

            GroupView before = cluster.awaitAllInSync();
            List<ControllerNode> nodes = cluster.controllers().nodes();
            nodes.get(0).process().kill();
            nodes.get(1).process().kill();
            // A producer that starts now gets its routes from the name server that is left.
            try (Load workload = Load.start(cluster)) {
                workload.awaitMore(100);
                cluster.controllers().startAll();
                cluster.await("a restarted name server is ready", 90, nodes.get(0)::isReady);
                try (ControllerClient names =
                        new ControllerClient(cluster.nameServer().address().split(";")[0])) {
                    Answer route = names.call(
                            GET_ROUTE, Map.of("topic", cluster.groupName(), "acceptStandardJsonOnly", "true"), "");
                    assertEquals(0, route.code(), route::remark);
                }
                GroupView after = cluster.awaitAllInSync();
                assertEquals(before.master(), after.master());
                assertEquals(before.masterEpoch(), after.masterEpoch());
                workload.finishAndCheck();
            }
        }
    }

    @Test
    void withoutTheSwitchItIsAPlainNameServer() throws IOException {
        int port = Ports.free();
        int controllerPort = Ports.free();
        try (ManagedProcess process =
                start("listenPort=" + port + "\ncontrollerDLegerGroup=g\ncontrollerDLegerSelfId=n0\n"
                        + "controllerDLegerPeers=n0-127.0.0.1:" + controllerPort + "\ncontrollerStorePath="
                        + folder.resolve("store") + "\n")) {
            Awaitility.await("the name server listens").atMost(Patience.of(60)).until(() -> listens(port));

            assertTrue(!listens(controllerPort) && Files.notExists(folder.resolve("store")), () -> process.tail(20));
            assertTrue(process.isRunning());
        }
    }

    @Test
    void noClientOfTheNameServerReadsOrChangesTheControllersKeys() throws IOException {
        int port = Ports.free();
        String configuration = """
                listenPort=%d
                enableControllerInNamesrv=true
                controllerDLegerGroup=g
                controllerDLegerSelfId=n0
                controllerDLegerPeers=n0-127.0.0.1:%d
                httpListenPort=%d
                diskReserveMegabytes=1
                authenticationEnabled=true
                initAuthenticationUser={"username":"admin","password":"a-secret-of-the-controller"}
                """.formatted(port, Ports.free(), Ports.free());
        Path file = Files.writeString(folder.resolve("namesrv.conf"), configuration);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        try (ManagedProcess _ = startWith(file)) {
            Awaitility.await("the name server listens").atMost(Patience.of(60)).until(() -> listens(port));
            try (ControllerClient names = new ControllerClient("127.0.0.1:" + port, 60_000)) {
                String change = "authenticationEnabled=false\norderMessageEnable=true\n";
                assertEquals(
                        0, names.call(UPDATE_NAMESRV_CONFIG, Map.of(), change).code());

                String shown = String.valueOf(
                        names.call(GET_NAMESRV_CONFIG, Map.of(), "").body());
                assertTrue(shown.contains("orderMessageEnable=true") && !shown.contains("a-secret"), shown);
            }
            assertEquals(configuration, Files.readString(file));
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("namesrv"))));
        }
    }

    @Test
    void mistakesOfTheControllersKeysAreNamedBeforeAnythingStarts() throws IOException {
        int port = Ports.free();
        try (ManagedProcess process = start("listenPort=" + port
                + "\nenableControllerInNamesrv=true\norderMessageEnable=false\ncontrollerDLegerSelfIdd=n0\n")) {
            assertEquals(2, process.awaitExit(60), () -> process.tail(20));

            String output = String.join("\n", process.lines());
            for (String part : List.of("controllerDLegerSelfIdd", "did you mean", "controllerDLegerPeers is missing")) {
                assertTrue(output.contains(part), output);
            }
            assertTrue(!output.contains("orderMessageEnable"), output);
        }
    }

    @Test
    void aConfigurationThatIsNotThereIsNamed() {
        try (ManagedProcess process = startWith(folder.resolve("absent.conf"))) {
            assertEquals(2, process.awaitExit(60), () -> process.tail(20));
            assertEquals(
                    List.of("mqnamesrv: " + folder.resolve("absent.conf")
                            + " cannot be read: give a properties file with -c"),
                    process.lines());
        }
    }

    private ManagedProcess start(String configuration) throws IOException {
        return startWith(Files.writeString(folder.resolve("namesrv.conf"), configuration));
    }

    private ManagedProcess startWith(Path file) {
        return ManagedProcess.start(
                "mqnamesrv",
                folder,
                List.of(Product.underTest().nameServer().toString(), "-c", file.toString()),
                Map.of("JAVA_OPTS", "-Xms64m -Xmx128m -XX:TieredStopAtLevel=1 -Duser.home=" + folder));
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }
}
