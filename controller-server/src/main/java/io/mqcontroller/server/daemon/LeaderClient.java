package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.MemberRequest;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.raft.transport.PeerCalls.Failure;
import io.mqcontroller.server.members.LeaderCalls;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.Login;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards the read of a tool that reaches only this follower. A leader of 0.7.0 takes no {@link LeaderCalls}, and is asked as by a tool. */
final class LeaderClient {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderClient.class);
    private static final long TIMEOUT_MS = 1_500;
    private static final int MAX_CONNECTIONS = 8;

    private final LeaderCalls calls;
    private final ControllerMembers members;
    private final String version;
    private final Login login;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    LeaderClient(LeaderCalls calls, ControllerMembers members, String version, Login login) {
        this.calls = calls;
        this.members = members;
        this.version = version;
        this.login = login;
    }

    /** The leader's answer; empty if this controller leads, or none does, or it refuses, or does not answer soon. Any thread. */
    CompletionStage<Optional<OperatorReply>> ask(OperatorRequest request) {
        return calls.call(MemberRequest.newBuilder().setOperator(request).build(), TIMEOUT_MS)
                .thenApplyAsync(
                        outcome -> switch (outcome) {
                            case LeaderCalls.Answered answered ->
                                Optional.of(answered.response().getOperator());
                            case LeaderCalls.Failed failed
                            when failed.failure() == Failure.TOO_OLD ->
                                askAsTool(members.addresses().getOrDefault(failed.leader(), ""), request);
                            case LeaderCalls.Failed _, LeaderCalls.NotSent _ -> Optional.empty();
                        },
                        Thread::startVirtualThread);
    }

    private Optional<OperatorReply> askAsTool(String address, OperatorRequest request) {
        if (!connections.tryAcquire()) {
            return Optional.empty();
        }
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
        } finally {
            connections.release();
        }
    }
}
