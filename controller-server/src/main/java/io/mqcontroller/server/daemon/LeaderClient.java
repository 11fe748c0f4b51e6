package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.Login;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the leader on behalf of the pages and answers of this controller, which does not lead. */
final class LeaderClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderClient.class);
    private static final long TIMEOUT_MS = 1_500;
    private static final int MAX_QUESTIONS = 8;

    private final NodeId self;
    private final Supplier<Optional<NodeId>> leader;
    private final Supplier<? extends Map<NodeId, String>> addresses;
    private final String version;
    private final Login login;

    /** Threads of its own: a leader that is frozen takes the whole time, and others wait for the daemon's blocking calls. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0, MAX_QUESTIONS, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), LeaderClient::daemonThread);

    /**
     * @param addresses of the controllers' one port
     * @param version of this software
     * @param login how it connects to the leader
     */
    LeaderClient(
            NodeId self,
            Supplier<Optional<NodeId>> leader,
            Supplier<? extends Map<NodeId, String>> addresses,
            String version,
            Login login) {
        this.self = self;
        this.leader = leader;
        this.addresses = addresses;
        this.version = version;
        this.login = login;
    }

    /** The leader's answer; empty if this controller leads, or none does, or it refuses, or does not answer soon. Any thread. */
    CompletionStage<Optional<OperatorReply>> ask(OperatorRequest request) {
        String address = leader.get()
                .filter(id -> !id.equals(self))
                .map(id -> addresses.get().getOrDefault(id, ""))
                .orElse("");
        if (address.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        try {
            return CompletableFuture.supplyAsync(() -> ask(address, request), threads);
        } catch (RejectedExecutionException busy) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    private Optional<OperatorReply> ask(String address, OperatorRequest request) {
        try {
            return Optional.of(new Controllers(List.of(Endpoint.parse(address)), TIMEOUT_MS, version, login)
                    .askAny(() -> ClientFrame.newBuilder().setOperator(request))
                    .getOperator());
        } catch (CallException | RuntimeException e) {
            LOG.atDebug()
                    .addKeyValue("address", address)
                    .addKeyValue("cause", quoted(e.toString()))
                    .log("event=leader_not_asked");
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private static Thread daemonThread(Runnable work) {
        Thread thread = new Thread(work, "ask-leader");
        thread.setDaemon(true);
        return thread;
    }
}
