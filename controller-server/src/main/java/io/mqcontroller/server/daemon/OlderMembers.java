package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.controller.ServerHello;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.Login;
import io.mqcontroller.wire.client.ToolConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a controller from starting beside a member that is proven older than {@link Release#OLDEST_PEER}. The Raft handshake does not
 * expose 0.5.0 and 0.6.0, so the members are asked in the client protocol. A rolling upgrade from such a release then ends at its first
 * controller, while the others still have a quorum, and not when a new leader rejects all agents.
 */
@NullMarked
final class OlderMembers {
    /** For each step of a question. A member whose machine is gone delays the start by this much. */
    static final int TIMEOUT_MS = 500;

    /** Bounds the whole question, because a name lookup has no timeout. */
    private static final int TIMEOUTS_PER_QUESTION = 4;

    private static final Logger LOG = LoggerFactory.getLogger(OlderMembers.class);

    private final String cluster;
    private final NodeId self;
    private final String version;
    private final Login login;
    private final int timeoutMs;

    OlderMembers(String cluster, NodeId self, String version, Login login, int timeoutMs) {
        this.cluster = cluster;
        this.self = self;
        this.version = version;
        this.login = login;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Asks the other members at the same time. One that does not answer, or hides its version, passes.
     *
     * @throws IOException with the upgrade path, if one is too old
     */
    void rejectAmong(Map<NodeId, HostPort> members) throws IOException {
        List<CompletableFuture<Optional<String>>> questions = members.entrySet().stream()
                .filter(member -> !member.getKey().equals(self))
                .map(member -> ask(member.getKey(), member.getValue()))
                .toList();
        for (CompletableFuture<Optional<String>> question : questions) {
            Optional<String> rejection = question.join();
            if (rejection.isPresent()) {
                throw new IOException(rejection.get() + "; the store of " + self + " is unchanged");
            }
        }
    }

    private CompletableFuture<Optional<String>> ask(NodeId id, HostPort address) {
        return CompletableFuture.supplyAsync(
                        () -> rejectionOf(id, address),
                        question ->
                                Thread.ofPlatform().name("ask-" + id).daemon().start(question))
                .completeOnTimeout(Optional.empty(), (long) TIMEOUTS_PER_QUESTION * timeoutMs, TimeUnit.MILLISECONDS);
    }

    private Optional<String> rejectionOf(NodeId id, HostPort address) {
        try {
            ServerHello hello =
                    ToolConnection.identify(new Endpoint(address.host(), address.port()), version, login, timeoutMs);
            // The file may be outdated, and the address another controller's by now.
            return hello.getControllerCluster().equals(cluster)
                            && hello.getNodeId().equals(id.value())
                    ? Release.rejectionOf("controller " + id + " at " + address, hello.getSoftwareVersion())
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            LOG.atDebug()
                    .addKeyValue("peer", id)
                    .addKeyValue("cause", quoted(e.toString()))
                    .log("event=controllers_not_asked");
            return Optional.empty();
        }
    }
}
