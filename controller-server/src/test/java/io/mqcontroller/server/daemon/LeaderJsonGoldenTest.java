package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.jsonviews.HttpViews;
import io.mqcontroller.jsonviews.JsonFacts;
import io.mqcontroller.jsonviews.MqctlViews;
import io.mqcontroller.jsonviews.Placeholders;
import io.mqcontroller.jsonviews.ViewCase;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.NodeStatusRequest;
import io.mqcontroller.proto.controller.Status;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares {@code mqctl}'s JSON and the documented HTTP routes of a real controller with the record. {@code MqctlJsonGoldenTest} begins
 * at the leader's replies; this test begins at the agents' requests, so it also covers how the leader builds those replies.
 */
@NullMarked
class LeaderJsonGoldenTest {
    @Test
    void everyRecordedFieldKeepsItsValue(@TempDir Path directory) throws Exception {
        GoldenFiles.assertCompatible("json-leader", factsFrom(Fixture.INPUTS, directory));
    }

    private static Collection<String> factsFrom(Path inputs, Path directory) throws Exception {
        JsonFacts facts = new JsonFacts();
        Path users = Files.writeString(directory.resolve("users"), "rita reader a-secret-of-the-reader\n");
        Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-------"));
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (TestDaemons daemons =
                new TestDaemons(directory, 1, "authenticationUserFile=" + users, "masterLeaseMillis=60000")) {
            int port = daemons.ports.get(0);
            int httpPort = daemons.httpPorts.get(0);
            try (AgentClient agents = AgentClient.greet(loops, port)) {
                awaitStatus(agents, NodeStatusReply::getReady);
                sendRequests(inputs, agents);
                // The summary of problems is refreshed periodically.
                awaitStatus(
                        agents,
                        status -> status.getProblems().getWorstList().stream()
                                .anyMatch(problem -> problem.getCode().equals("MESSAGES_LOST")));
                Placeholders placeholders = new Placeholders();
                placeholders.define("$N0", "127.0.0.1:" + port);
                placeholders.define("$HTTP", "127.0.0.1:" + httpPort);
                runCases(inputs, new MqctlViews(facts, directory, placeholders), new HttpViews(facts), httpPort);
            }
        } finally {
            loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
        return facts.all();
    }

    private static void sendRequests(Path inputs, AgentClient agents) throws IOException {
        Fixture requests = Fixture.read(inputs.resolve("agents.txt"));
        for (String name : requests.sections().keySet()) {
            Status status =
                    agents.call(requests.parse(name, ClientFrame.newBuilder())).getStatus();
            assertEquals(StatusCode.OK, status.getCode(), name + ": " + status.getMessage());
        }
    }

    private static void runCases(Path inputs, MqctlViews mqctl, HttpViews http, int httpPort)
            throws IOException, InterruptedException {
        for (ViewCase source : ViewCase.read(inputs.resolve("leader-cases.txt"))) {
            List<String> words = source.words();
            if (words.get(0).equals("mqctl")) {
                mqctl.run(source, words.subList(1, words.size()));
            } else {
                http.run(source, httpPort);
            }
        }
    }

    private static void awaitStatus(AgentClient client, Predicate<NodeStatusReply> condition) {
        ClientFrame.Builder request = ClientFrame.newBuilder();
        request.getOperatorBuilder().setNodeStatus(NodeStatusRequest.getDefaultInstance());
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> client.call(request).getOperator().getNodeStatus(), condition);
    }
}
