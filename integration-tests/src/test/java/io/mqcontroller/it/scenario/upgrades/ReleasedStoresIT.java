package io.mqcontroller.it.scenario.upgrades;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.remoting.Json;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts three controllers and two brokers with the agent on the stores that a release left, and finds all their content. */
@NullMarked
class ReleasedStoresIT {
    private static final String TOPIC = "T1";

    /** The cluster has its own ports and directories, as after a move to other machines. */
    private static final Set<String> REPLACED_KEYS = Set.of(
            "listenPort", "haListenPort", "namesrvAddr", "controllerAddr", "storePathRootDir", "storePathCommitLog");

    static Stream<Arguments> releases() {
        return Stream.of(
                Arguments.of("0.2.0", List.of(100, 100, 100, 100), false),
                Arguments.of("0.3.0", List.of(100, 100, 100, 100), false),
                Arguments.of("0.4.0", List.of(100, 96, 100, 101), false),
                Arguments.of("0.5.0", List.of(97, 100, 100, 100), false),
                Arguments.of("0.6.0", List.of(99, 100, 101, 100), false),
                Arguments.of("0.6.0", List.of(99, 100, 101, 100), true),
                Arguments.of("0.7.0", List.of(100, 100, 100, 100), false),
                Arguments.of("0.7.0", List.of(100, 100, 100, 100), true));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aClusterResumesOnTheStoresOf(String release, List<Integer> committedOffsets, boolean labelled)
            throws IOException {
        try (TestCluster cluster = TestCluster.of("released")
                .kind(ControllerKind.OURS)
                .controllers(4)
                .brokers(0)
                .group("a")
                .prepare()) {
            ReleasedFiles files = new ReleasedFiles(release);
            Path unpacked = cluster.folder().resolve("unpacked");
            installControllers(cluster.controllers(), files, unpacked);
            files.unpackBrokers(unpacked, "");
            if (labelled) {
                files.restoreLabels(unpacked);
            }
            installBrokers(cluster, unpacked);

            cluster.heal();
            // A new leader presumes that the stored replicas are alive, so the group looks whole before they have
            // started.
            cluster.await(
                    "the brokers have started",
                    120,
                    () -> cluster.brokers().stream().allMatch(Broker::hasBooted));

            GroupView group = cluster.awaitAllInSync();
            assertEquals(Set.of(1L, 2L), group.inSync());
            assertTrue(group.masterEpoch() >= reportedMasterEpoch(files), group::toString);
            List<Stored> messages = TestTopic.of(cluster, TOPIC).read();
            assertEquals(450, messages.size());
            assertEquals(
                    450,
                    messages.stream()
                            .map(Stored::key)
                            .filter(key -> key.matches("(both|new|last).*"))
                            .distinct()
                            .count());
            assertReaderResumes(
                    cluster,
                    messages.stream()
                            .filter(message -> message.offset() >= committedOffsets.get(message.queue()))
                            .map(Stored::key)
                            .collect(Collectors.toSet()));
            assertLossIsListed(cluster);
        }
    }

    private static void installControllers(ControllerCluster controllers, ReleasedFiles files, Path unpacked)
            throws IOException {
        files.unpackControllers(unpacked);
        // The stores belong to n1, n2 and n3.
        controllers.nodes().removeIf(node -> node.id().equals("n0"));
        for (ControllerNode node : controllers.nodes()) {
            Map<String, String> keys = Folders.readProperties(unpacked.resolve(node.id() + "/controller.conf"));
            node.withKey("controllerDLegerGroup", requireNonNull(keys.get("controllerDLegerGroup")));
            move(unpacked.resolve(node.id() + "/store"), node.storePath());
        }
    }

    private static void installBrokers(TestCluster cluster, Path unpacked) throws IOException {
        for (String name : List.of("b1", "b2")) {
            Map<String, String> keys = new TreeMap<>(Folders.readProperties(unpacked.resolve(name + ".conf")));
            keys.keySet().removeAll(REPLACED_KEYS);
            Broker broker = cluster.add(keys);
            broker.use(BrokerKind.WITH_AGENT);
            move(unpacked.resolve(name), broker.store());
        }
    }

    private static void move(Path store, Path target) throws IOException {
        Files.createDirectories(requireNonNull(target.getParent()));
        Files.move(store, target);
    }

    private static long reportedMasterEpoch(ReleasedFiles files) throws IOException {
        return (Long) requireNonNull(
                only(new String(files.read("groups.json"), UTF_8), "groups").get("masterEpoch"));
    }

    private static void assertReaderResumes(TestCluster cluster, Set<String> unread) {
        try (Load reader = Load.start(TestTopic.of(cluster, TOPIC), Client.consumer("reader"))) {
            cluster.await(
                    "the consumer has its unread messages",
                    60,
                    () -> reader.history().receivedAtMs().keySet().containsAll(unread));
            reader.stop();
            assertEquals(unread, reader.history().receivedAtMs().keySet());
        }
    }

    private static void assertLossIsListed(TestCluster cluster) {
        OperatorCommand mqctl = new OperatorCommand(
                cluster.folder(), cluster.controllers().addresses().replace(';', ','));
        // The controllers of 0.2.0 recorded no losses, so there the agent must report this one first.
        String directory = cluster.broker(2).store().toString();
        OperatorCommand.Result listed = cluster.await(
                "the loss is listed",
                60,
                () -> mqctl.run("group", "truncated", "list", "a", "-o", "json"),
                result -> result.output().contains(directory));
        Map<?, ?> loss = only(listed.output(), "losses");
        assertEquals(2L, loss.get("replica"));
        assertEquals("open", loss.get("state"));
        assertEquals(100L, loss.get("messages"));
    }

    private static Map<?, ?> only(String json, String array) {
        List<?> items = (List<?>) requireNonNull(Json.parseObject(json).get(array), json);
        assertEquals(1, items.size(), json);
        return (Map<?, ?>) items.get(0);
    }
}
