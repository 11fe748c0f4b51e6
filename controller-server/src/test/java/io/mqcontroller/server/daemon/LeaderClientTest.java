package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.controller.NodeStatusRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.transport.PeerCalls;
import io.mqcontroller.server.members.LeaderCalls;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.wire.client.Login;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a tool can read through an upgraded follower while the leader still runs 0.7.0. */
@NullMarked
@Tag("nightly")
class LeaderClientTest {
    private static final NodeId LEADER = new NodeId("n0");

    private record FailingPeers(Failure failure) implements PeerCalls {
        @Override
        public CompletionStage<Result> call(NodeId to, ByteString request, long timeoutMs) {
            return CompletableFuture.completedFuture(failure);
        }

        @Override
        public void serve(Service service) {}

        @Override
        public Optional<Boolean> responds(NodeId member) {
            return Optional.empty();
        }
    }

    @Test
    void onlyALeaderThatTakesNoCallsIsAskedOnItsClientPort(@TempDir Path folder) throws Exception {
        try (TestDaemons leader = new TestDaemons(folder, 1)) {
            String address = "127.0.0.1:" + leader.ports.getFirst();

            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> answerer(address, PeerCalls.Failure.TOO_OLD).equals(Optional.of("n0")));
            assertEquals(Optional.empty(), answerer(address, PeerCalls.Failure.NO_RESPONSE));
        }
    }

    private static Optional<String> answerer(String address, PeerCalls.Failure failure) throws Exception {
        ControllerMembers members = new ControllerMembers(
                "test", "test", new TreeMap<>(Map.of(LEADER, address)), () -> RaftStatus.notStarted(new NodeId("n1")));
        LeaderCalls calls = new LeaderCalls(new FailingPeers(failure), () -> Optional.of(LEADER));
        return new LeaderClient(calls, members, "test", Login.PLAIN)
                .ask(OperatorRequest.newBuilder()
                        .setNodeStatus(NodeStatusRequest.getDefaultInstance())
                        .build())
                .toCompletableFuture()
                .get()
                .map(reply -> reply.getNodeStatus().getNodeId());
    }
}
