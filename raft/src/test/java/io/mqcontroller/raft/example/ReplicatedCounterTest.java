package io.mqcontroller.raft.example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.node.ProposalResult;
import io.mqcontroller.raft.transport.LoopbackAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of the README: three members with files and sockets. */
class ReplicatedCounterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Path EXAMPLE = Path.of("src/test/java/io/mqcontroller/raft/example/ReplicatedCounter.java");

    private final SortedMap<NodeId, InetSocketAddress> addresses = new TreeMap<>();
    private final List<ReplicatedCounter> members = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        members.forEach(ReplicatedCounter::close);
        members.clear();
    }

    @Test
    void threeMembersHaveTheSameCounterAndFindItAgain() throws IOException {
        for (String name : List.of("n0", "n1", "n2")) {
            addresses.put(new NodeId(name), LoopbackAddress.next());
        }
        start();
        add(40);
        add(2);
        long counted = awaitTheSameEverywhere(42);
        stop();
        start();
        add(1);
        awaitTheSameEverywhere(counted + 1);
    }

    private void start() throws IOException {
        for (NodeId self : addresses.keySet()) {
            members.add(new ReplicatedCounter(self, addresses, folder.resolve(self.value())));
        }
    }

    /** Asks one member after the other until the one that leads has done it. */
    private void add(long amount) {
        await().atMost(PATIENCE)
                .until(() ->
                        members.stream().anyMatch(member -> member.add(amount).join() instanceof ProposalResult.Done));
    }

    /** It can be more: what has an unknown outcome is added again. */
    private long awaitTheSameEverywhere(long atLeast) {
        await().atMost(PATIENCE)
                .until(() -> members.stream()
                                        .mapToLong(ReplicatedCounter::value)
                                        .distinct()
                                        .count()
                                == 1
                        && members.get(0).value() >= atLeast);
        return members.get(0).value();
    }

    @Test
    void readmeShowsThisExample() throws IOException {
        String source = Files.readString(EXAMPLE);
        String shown = source.substring(source.indexOf("/** A counter"));
        assertTrue(
                Files.readString(Path.of("README.md")).contains("```java\n" + shown + "```"),
                "raft/README.md has to show the class of " + EXAMPLE + " as it is");
    }
}
