package io.mqcontroller.mqctl.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DiagnosticsFile;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.FakeController;
import io.mqcontroller.wire.client.Login;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BrokerDiagnosticsTest {
    private static GroupName name(String group) {
        return GroupName.newBuilder().setCluster("c").setBrokerName(group).build();
    }

    private static ReplicaStatus.Builder replica(long id) {
        return ReplicaStatus.newBuilder()
                .setBrokerId(id)
                .setAddress("h:" + id)
                .setAgent(true)
                .setAlive(true);
    }

    private static DiagnosticsFile.Builder file(String name, String text) {
        ByteString.Output bytes = ByteString.newOutput();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return DiagnosticsFile.newBuilder().setName(name).setDeflated(bytes.toByteString());
    }

    private static ServerFrame.Builder answer(ClientFrame request) {
        AgentDiagnostics.Builder response = AgentDiagnostics.newBuilder();
        long id = request.getOperator().getReplicaDiagnostics().getBrokerId();
        if (id == 1) {
            response.addFiles(file("threads.txt", "main\n").setShortened(true))
                    .addFiles(file("broker.log", "").setError("stalled"));
        } else if (id == 2) {
            response.addFiles(file("../../etc/passwd", "x".repeat(8 << 20)))
                    .addFiles(file("broken", "").setDeflated(ByteString.copyFromUtf8("no zlib")));
        } else if (id == 3) {
            response.setError("busy\u001b[2J");
        } else {
            return FakeController.status(StatusCode.UNSUPPORTED, "upgrade the controllers");
        }
        return FakeController.status(StatusCode.OK, "")
                .setOperator(OperatorReply.newBuilder().setReplicaDiagnostics(response));
    }

    private static Map<String, String> collect(Endpoint leader, GroupStatus.Builder group, Duration limit)
            throws Exception {
        Controllers controllers = new Controllers(
                List.of(leader), 600_000, "0.8.0", new Login(Optional.empty(), false, Optional.empty()));
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            for (BundleFolder folder : new BrokerDiagnostics(controllers, limit).collect(List.of(group.build()))) {
                folder.writeTo(zip);
            }
        }
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    @Test
    void eachReplicaHasItsFilesOrTheReasonWhyNot() throws Exception {
        GroupStatus.Builder group = GroupStatus.newBuilder()
                .setGroup(name("a"))
                .addReplicas(replica(1))
                .addReplicas(replica(3))
                .addReplicas(replica(4))
                .addReplicas(replica(5).setAlive(false))
                .addReplicas(replica(6).setAgent(false));
        try (FakeController leader = new FakeController(BrokerDiagnosticsTest::answer)) {
            assertEquals(
                    Map.of(
                            "brokers/c/a/1/threads.txt", "(the beginning is left out)\nmain\n",
                            "brokers/c/a/1/broker.log", "",
                            "brokers/c/a/1/missing.txt", "broker.log: stalled\n",
                            "brokers/c/a/3/missing.txt", "busy [2J\n",
                            "brokers/c/a/4/missing.txt",
                                    "upgrade the controllers (UNSUPPORTED, from " + leader.endpoint() + ")\n",
                            "brokers/c/a/5/missing.txt",
                                    "the broker at h:5 is down or hangs; copy its logs from its machine\n",
                            "brokers/c/a/6/missing.txt",
                                    "the broker at h:6 runs without the agent; copy its logs from its machine\n"),
                    collect(leader.endpoint(), group, Duration.ofMinutes(1)));
        }
    }

    @Test
    void namesStayInTheirFolderAndFilesAreBounded() throws Exception {
        GroupStatus.Builder group =
                GroupStatus.newBuilder().setGroup(name("..")).addReplicas(replica(2));
        try (FakeController leader = new FakeController(BrokerDiagnosticsTest::answer)) {
            Map<String, String> files = collect(leader.endpoint(), group, Duration.ofMinutes(1));

            assertEquals(
                    1 << 20,
                    files.getOrDefault("brokers/c/%2e./2/%2e.%2f..%2fetc%2fpasswd", "")
                            .length(),
                    files.keySet()::toString);
            assertTrue(files.getOrDefault("brokers/c/%2e./2/broken", "").contains("corrupt"));
        }
    }

    @Test
    void differentNamesGetDifferentFoldersThatAnyFileSystemAccepts() {
        List<String> names = List.of(
                "", ".", "..", "/", "\\", "a/b", "a%2fb", "C:", "-rf", "队".repeat(255), "队".repeat(254), "a\n", "😀");
        List<String> paths = names.stream()
                .map(name -> new BundleFolder(name).path())
                .distinct()
                .toList();

        assertEquals(names.size(), paths.size());
        paths.forEach(path -> assertTrue(path.matches("[\\w%~][\\w%~.-]{0,120}"), path));
    }

    @Test
    @Timeout(60)
    void theTimeLimitEndsTheRequestsThatAreNotAnswered() throws Exception {
        GroupStatus.Builder group = GroupStatus.newBuilder().setGroup(name("a"));
        for (int id = 1; id <= 20; id++) {
            group.addReplicas(replica(id));
        }
        try (ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Map<String, String> files =
                    collect(Endpoint.parse("127.0.0.1:" + frozen.getLocalPort()), group, Duration.ofMillis(100));

            assertEquals(20, files.size());
            files.values().forEach(why -> assertTrue(why.contains("select this group with --group"), why));
        }
    }

    @Test
    void problemsComeFirstAndThenRecentEvents() {
        List<GroupStatus> groups = Stream.of("quiet", "earlier", "later", "info", "critical", "warning")
                .map(group -> GroupStatus.newBuilder()
                        .setGroup(name(group))
                        .setProblem(GroupProblem.newBuilder()
                                .setSeverity(group.matches("info|critical|warning") ? group : ""))
                        .build())
                .toList();
        List<Event> events = Stream.of("later", "earlier", "later")
                .map(group -> Event.newBuilder().setGroup(name(group)).build())
                .toList();

        assertEquals(
                List.of("critical", "warning", "info", "later", "earlier", "quiet"),
                BrokerDiagnostics.troubledFirst(groups, events).stream()
                        .map(group -> group.getGroup().getBrokerName())
                        .toList());
    }
}
