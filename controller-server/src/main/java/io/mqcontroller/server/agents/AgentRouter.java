package io.mqcontroller.server.agents;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.proto.controller.ApplyBrokerIdReply;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.ClusterReply;
import io.mqcontroller.proto.controller.ControllerMember;
import io.mqcontroller.proto.controller.LeaderHint;
import io.mqcontroller.proto.controller.NextBrokerIdReply;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ProofRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.ServerHello;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.members.ControllerMembership;
import io.mqcontroller.server.members.MembershipRequests;
import io.mqcontroller.server.members.NodeInspector;
import io.mqcontroller.server.messages.AgentAnswers;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.operators.OperatorRequests;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.server.port.ClientText;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.server.port.PortTls;
import io.mqcontroller.shared.log.LogLimiter;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes each request of an agent or tool to the controller, and turns the reply into the answer. Stateless; shared by all
 * connections.
 */
final class AgentRouter {
    static final int PROTOCOL_VERSION = 1;

    private static final Logger LOG = LoggerFactory.getLogger(AgentRouter.class);
    private static final LogLimiter FAILURE_LOG = new LogLimiter(1, 10_000);

    private final ControllerService service;
    private final ControllerMembers members;
    private final MembershipRequests membership;
    private final OperatorRequests operators;
    private final OperatorActions actions;
    private final AgentConnections connections;
    private final AgentRelay relay;
    private final AccessControl access;
    private final String version;
    private final int maxSlaves;

    AgentRouter(
            ControllerService service,
            ControllerMembers members,
            ControllerMembership membership,
            NodeInspector inspector,
            OperatorActions actions,
            AgentConnections connections,
            AccessControl access,
            PortTls tls,
            String version,
            int maxSlaves) {
        this.service = service;
        this.members = members;
        this.membership = new MembershipRequests(membership, actions);
        this.access = access;
        operators = new OperatorRequests(service, members, membership, inspector, actions, access, tls, version);
        this.actions = actions;
        this.connections = connections;
        relay = new AgentRelay(service, connections, actions);
        this.version = version;
        this.maxSlaves = maxSlaves;
        AgentRequests.prepare();
    }

    AgentRequests requestsOf(ConnectionId connection, ClientHello hello, Caller caller) {
        return new AgentRequests(connection, hello.getKind() == NodeKind.TOOL, caller.toString(), maxSlaves);
    }

    AccessControl access() {
        return access;
    }

    /** Who asks from now on, by his answer to the challenge of this connection's hello. */
    Caller proved(Caller caller, ProofRequest request, ByteString challenge) {
        return access.proved(
                caller,
                request.getName(),
                secret -> SecretProof.isSame(
                        SecretProof.ofClient(
                                secret,
                                request.getName(),
                                members.group(),
                                members.self().value(),
                                challenge),
                        request.getProof()),
                Caller.Proof.SECRET);
    }

    void connected(ClientHello hello, Caller caller) {
        if (hello.getKind() == NodeKind.AGENT) {
            access.plain().came(caller, "broker with the agent at " + caller);
        }
    }

    void connectionClosed(ConnectionId connection, Caller caller, boolean redirected) {
        access.plain().gone(caller);
        if (redirected) {
            service.connectionGivenUp(connection);
        } else {
            service.connectionClosed(connection);
        }
    }

    /** Answers the hello with which a connection begins: OK, or the reason for which it is refused. */
    ServerFrame.Builder hello(ClientHello hello, ByteString challenge) {
        ServerFrame.Builder answer = answerTo(hello);
        answer.getHelloBuilder().setChallenge(challenge);
        return answer;
    }

    private ServerFrame.Builder answerTo(ClientHello hello) {
        if (hello.getProtocolVersion() < PROTOCOL_VERSION) {
            return withHello(Replies.failed(
                    StatusCode.UNSUPPORTED_VERSION,
                    "this controller speaks protocol version " + PROTOCOL_VERSION + ", not "
                            + hello.getProtocolVersion()));
        }
        Optional<String> tooOld = Release.rejectionOf(
                hello.getKind() == NodeKind.AGENT ? "the agent" : "the client", hello.getSoftwareVersion());
        if (tooOld.isPresent()) {
            return withHello(Replies.failed(StatusCode.UNSUPPORTED_VERSION, tooOld.get()));
        }
        if (!hello.getControllerCluster().isEmpty()
                && !hello.getControllerCluster().equals(members.group())) {
            return withHello(Replies.failed(
                    StatusCode.WRONG_CLUSTER,
                    "this is a controller of " + members.group() + ", not of " + hello.getControllerCluster()
                            + "; correct the addresses of the controllers or the name of their cluster"));
        }
        if (hello.getKind() != NodeKind.AGENT && hello.getKind() != NodeKind.TOOL) {
            return withHello(Replies.failed(StatusCode.BAD_REQUEST, "kind must be AGENT or TOOL"));
        }
        return withHello(Replies.ok());
    }

    private ServerFrame.Builder withHello(ServerFrame.Builder frame) {
        return frame.setHello(ServerHello.newBuilder()
                .setProtocolVersion(PROTOCOL_VERSION)
                .setControllerCluster(members.group())
                .setNodeId(members.self().value())
                .setSoftwareVersion(version));
    }

    LeaderHint leader() {
        return members.leader().map(this::hint).orElse(LeaderHint.getDefaultInstance());
    }

    LeaderHint hint(NodeId leader) {
        return LeaderHint.newBuilder()
                .setNodeId(leader.value())
                .setAddress(members.addresses().getOrDefault(leader, ""))
                .build();
    }

    /**
     * @param answer is called once, on any thread, with what makes the answer
     * @return whether the request was permitted
     */
    boolean serve(
            ClientFrame frame, AgentRequests requests, Caller caller, Consumer<Supplier<ServerFrame.Builder>> answer) {
        Optional<String> refusal = refusal(frame, caller);
        if (refusal.isPresent()) {
            answer.accept(() -> Replies.failed(StatusCode.NO_PERMISSION, refusal.get()));
            return false;
        }
        try {
            dispatch(frame, requests, caller, answer);
        } catch (BadRequestException e) {
            answer.accept(() -> Replies.failed(StatusCode.BAD_REQUEST, e.getMessage()));
        } catch (RuntimeException e) {
            answer.accept(() -> failed(frame.getKindCase(), e));
        }
        return true;
    }

    private Optional<String> refusal(ClientFrame frame, Caller caller) {
        if (frame.hasProof() && caller.role().isEmpty() && !access.ignoresCredentials()) {
            return Optional.of(caller.name());
        }
        return access.refusal(
                ClientRights.callerOf(frame, caller),
                ClientRights.of(frame),
                () -> nameOf(frame),
                () -> speaker(frame, caller),
                () -> ClientRights.claimOf(frame));
    }

    private static String nameOf(ClientFrame frame) {
        String kind = frame.hasOperator()
                ? frame.getOperator().getKindCase().name()
                : frame.getKindCase().name();
        return kind.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The broker for which an agent speaks, and where it comes from. */
    private static String speaker(ClientFrame frame, Caller caller) {
        String broker = frame.hasHeartbeat() ? frame.getHeartbeat().getGroup().getBrokerName() : "";
        return broker.isEmpty() ? "" : "broker " + ClientText.cut(broker, Limits.MAX_TEXT_LENGTH / 2) + " at " + caller;
    }

    private void dispatch(
            ClientFrame frame, AgentRequests requests, Caller caller, Consumer<Supplier<ServerFrame.Builder>> answer)
            throws BadRequestException {
        switch (frame.getKindCase()) {
            case NEXT_BROKER_ID ->
                answer(
                        answer,
                        service.nextBrokerId(
                                requests.group(frame.getNextBrokerId().getGroup())),
                        (done, id) -> done.setNextBrokerId(
                                NextBrokerIdReply.newBuilder().setBrokerId(id)));
            case APPLY_BROKER_ID ->
                answer(
                        answer,
                        service.applyBrokerId(requests.applyBrokerId(frame.getApplyBrokerId())),
                        (done, group) -> done.setApplyBrokerId(ApplyBrokerIdReply.getDefaultInstance()));
            case REGISTER ->
                answer(answer, service.register(requests.register(frame.getRegister())), AgentAnswers::group);
            case HEARTBEAT ->
                answer(
                        answer,
                        service.agentHeartbeat(requests.heartbeat(frame.getHeartbeat())),
                        AgentAnswers::heartbeat);
            case BROKER_ENDED ->
                answer(
                        answer,
                        service.brokerEnded(requests.brokerEnded(frame.getBrokerEnded())),
                        AgentAnswers::assessed);
            case LOST_CALLS ->
                answer(
                        answer,
                        service.locateAgent(requests.successor(frame.getLostCalls())),
                        (done, successor) ->
                                connections.push(successor, frame.getLostCalls().getCalls()));
            case STARTING ->
                answer(
                        answer,
                        service.brokerStarting(requests.brokerStarting(frame.getStarting())),
                        (done, noted) -> {});
            case CENTRAL_SETTINGS ->
                answer(
                        answer,
                        service.centralSettings(new ControllerService.HeldSettings(
                                requests.group(frame.getCentralSettings().getGroup()),
                                frame.getCentralSettings().getRevision())),
                        ServerFrame.Builder::setCentralSettings);
            case ALTER_SYNC_STATE_SET ->
                answer(
                        answer,
                        service.alterSyncStateSet(requests.alterSyncStateSet(frame.getAlterSyncStateSet())),
                        AgentAnswers::group);
            case ELECT_MASTER ->
                answer(answer, elect(requests.electMaster(frame.getElectMaster()), requests), AgentAnswers::elected);
            case SWITCH_OVER -> {
                SwitchOver wanted = requests.switchOver(frame.getSwitchOver());
                answer(answer, actions.switchOver(wanted, requests.remote()), AgentAnswers::switchedOver);
            }
            case DRAIN -> {
                Drain wanted = requests.drain(frame.getDrain());
                answer(answer, actions.drain(wanted, requests.remote()), (reply, drained) -> reply.setDrain(drained));
            }
            case GROUP ->
                answer(
                        answer,
                        service.assessedGroup(requests.groupRef(frame.getGroup().getGroup())),
                        AgentAnswers::assessed);
            case CLUSTER -> answer.accept(() -> Replies.ok().setCluster(cluster(members.addresses())));
            case MEMBERS -> answer.accept(membership::members);
            case MEMBERSHIP -> answer(answer, frame, membership.serve(frame.getMembership(), requests.remote()));
            case OPERATOR -> answer(answer, frame, serve(frame.getOperator(), requests, caller));
            // It has been checked before, and tells who asks for all that follows.
            case PROOF -> answer.accept(Replies::ok);
            case RELAYED -> throw new BadRequestException("no request was relayed on this connection");
            case HELLO -> throw new BadRequestException("this connection has already sent its hello");
            case KIND_NOT_SET ->
                answer.accept(() -> Replies.failed(
                        StatusCode.UNSUPPORTED, "this version does not support the request; upgrade the controllers"));
        }
    }

    private CompletionStage<ServerFrame.Builder> serve(OperatorRequest request, AgentRequests requests, Caller caller)
            throws BadRequestException {
        if (request.hasTruncation()) {
            return relay.serve(request.getTruncation(), requests, caller);
        }
        return request.hasReplicaDiagnostics()
                ? relay.serve(request.getReplicaDiagnostics(), requests, caller)
                : operators.serve(request, requests, caller);
    }

    /** Starts an election. Agents ask for one too; those in which somebody names the master are an operator's. */
    private CompletionStage<Reply<Elected>> elect(ElectMaster wanted, AgentRequests requests) {

        return requests.isTool() || wanted.designate()
                ? actions.elect(wanted, requests.remote())
                : service.electMaster(wanted);
    }

    private static <T> void answer(
            Consumer<Supplier<ServerFrame.Builder>> answer,
            CompletionStage<Reply<T>> stage,
            BiConsumer<ServerFrame.Builder, T> show) {
        stage.whenComplete((reply, failure) -> answer.accept(
                failure == null
                        ? () -> Replies.of(reply, show)
                        : () -> failed(ClientFrame.KindCase.KIND_NOT_SET, failure)));
    }

    private static void answer(
            Consumer<Supplier<ServerFrame.Builder>> answer,
            ClientFrame frame,
            CompletionStage<ServerFrame.Builder> stage) {
        stage.whenComplete((done, failure) ->
                answer.accept(failure == null ? () -> done : () -> failed(frame.getKindCase(), failure)));
    }

    /** The configuration of this controller, unless that is not committed yet. */
    Optional<Configuration> committedMembers() {
        RaftStatus now = members.status().get();
        return now.configurationIndex() <= now.commitIndex() ? Optional.of(now.configuration()) : Optional.empty();
    }

    ClusterReply cluster(Configuration configuration) {
        return cluster(members.addressesIn(configuration));
    }

    private ClusterReply cluster(SortedMap<NodeId, String> addresses) {
        ClusterReply.Builder cluster = ClusterReply.newBuilder().setControllerCluster(members.group());
        addresses.forEach((id, address) -> cluster.addMembers(
                ControllerMember.newBuilder().setNodeId(id.value()).setAddress(address)));
        return cluster.build();
    }

    /** Answers a request that failed with an exception; it may have taken effect before. */
    private static ServerFrame.Builder failed(ClientFrame.KindCase kind, Throwable failure) {
        if (FAILURE_LOG.admits()) {
            LOG.atError()
                    .addKeyValue("kind", kind)
                    .addKeyValue("skipped", FAILURE_LOG.takeSkipped())
                    .setCause(failure)
                    .log("event=request_failed");
        }
        return Replies.failed(StatusCode.UNKNOWN_OUTCOME, "internal error: " + failure);
    }
}
