package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.AgentWire;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.server.messages.AgentAnswers;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.port.BadRequestException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Carries the requests of one broker to the controller's use cases and the responses back, through the real codecs of both sides. */
@NullMarked
final class WireConnection {

    private final ControllerService service;
    private final GroupKey group;
    private final ConnectionId connection;
    private final SimController.Agent sender;
    private final Simulation simulation;
    private final AgentRequests requests;
    private final Map<String, AgentConfig> configByZone = new HashMap<>();

    WireConnection(
            ControllerService service,
            GroupKey group,
            ConnectionId connection,
            SimController.Agent sender,
            Simulation simulation) {
        this.service = service;
        this.group = group;
        this.connection = connection;
        this.sender = sender;
        this.simulation = simulation;
        requests = new AgentRequests(connection, false, "", simulation.plan().brokers());
    }

    void serve(ControllerRequest request, Consumer<ControllerAnswer> answer) {
        // RocketMQ's own protocol differs from the agent's in these two requests.
        if (!sender.isAgent() && request instanceof ControllerRequest.Heartbeat beat) {
            service.heartbeat(new ControllerService.Heartbeat(
                    group,
                    new BrokerId(beat.brokerId()),
                    beat.address(),
                    beat.lastEpoch(),
                    beat.maxOffset(),
                    beat.confirmOffset(),
                    beat.timeoutMs(),
                    beat.priority(),
                    connection));
        } else if (!sender.isAgent() && request instanceof ControllerRequest.Register register) {
            reply(
                    service.register(new ControllerService.Register(
                            group, new BrokerId(register.brokerId()), register.address(), connection)),
                    WireConnection::withLiveMasterOnly,
                    answer);
        } else {
            try {
                dispatch(encode(request), answer);
            } catch (BadRequestException e) {
                throw new AssertionError("the controller rejects " + request, e);
            }
        }
    }

    private ClientFrame encode(ControllerRequest request) {
        Mutant mutant = simulation.mutant();
        ControllerRequest.Heartbeat beat = request instanceof ControllerRequest.Heartbeat heartbeat ? heartbeat : null;
        Candidacy log = mutant.candidacy(sender.candidacy());
        ClientFrame frame = AgentWire.frame(
                configByZone.computeIfAbsent(
                        beat == null ? "" : simulation.network().zones().getOrDefault(beat.address(), ""),
                        this::config),
                new LogExtent(log.minOffset(), log.durableOffset(), log.backlogOffset(), log.tailKept()),
                DurabilitySettings.newBuilder()
                        .setAllAck(beat != null && beat.ackRule() == AckRule.ALL_IN_SYNC)
                        .setSyncFlush(beat != null
                                && simulation.deployment().syncFlush().contains(beat.address()))
                        .setMinInSyncReplicas(
                                simulation.plan().minimumFollowsTheGroup()
                                        ? sender.minimum()
                                        : simulation.plan().minInSyncReplicas())
                        .setMinimumFollowsGroup(simulation.plan().minimumFollowsTheGroup())
                        .setInSyncReplicas(1)
                        .setFileReservedHours(72)
                        .build(),
                request);
        if (beat == null) {
            return frame;
        }
        HeartbeatRequest.Builder mutated = frame.getHeartbeat().toBuilder().setResigns(mutant.resigns(beat));
        for (ReplicaView peer : beat.known().replicas()) {
            if (peer.brokerId() != beat.brokerId()
                    && beat.known().syncStateSet().members().size() == 1
                    && simulation.network().isReplicationPortBlocked(peer.address())) {
                // Only beside a lone master, so that elections still choose unreachable replicas.
                mutated.getStatusBuilder()
                        .getHealthBuilder()
                        .setSyncStateSetEpoch(beat.known().syncStateSet().epoch())
                        .addFailedChecksBuilder()
                        .setBrokerId(peer.brokerId());
            }
        }
        mutated.getHandOverBuilder().setTo(mutant.heir(beat.handOver().to()));
        return frame.toBuilder()
                .setHeartbeat(mutant.checksRecordedSet() ? mutated : mutated.clearKnown())
                .build();
    }

    private AgentConfig config(String zone) {
        Properties keys = new Properties();
        keys.putAll(Map.of(
                "controllerAddr",
                "controller:9877",
                "brokerZone",
                zone,
                "masterLeaseMode",
                simulation.plan().mode().name()));
        return AgentConfig.of(new AgentConfig.Host(group.cluster(), group.brokerName(), "", "", Path.of("")), keys);
    }

    private void dispatch(ClientFrame frame, Consumer<ControllerAnswer> answer) throws BadRequestException {
        switch (frame.getKindCase()) {
            case NEXT_BROKER_ID ->
                reply(
                        service.nextBrokerId(
                                requests.group(frame.getNextBrokerId().getGroup())),
                        (done, id) -> done.getNextBrokerIdBuilder().setBrokerId(id),
                        answer);
            case APPLY_BROKER_ID ->
                reply(
                        service.applyBrokerId(requests.applyBrokerId(frame.getApplyBrokerId())),
                        (done, key) -> done.getApplyBrokerIdBuilder(),
                        answer);
            case REGISTER ->
                reply(service.register(requests.register(frame.getRegister())), AgentAnswers::group, answer);
            case HEARTBEAT ->
                reply(service.agentHeartbeat(requests.heartbeat(frame.getHeartbeat())), this::lease, answer);
            case ALTER_SYNC_STATE_SET ->
                reply(
                        service.alterSyncStateSet(requests.alterSyncStateSet(frame.getAlterSyncStateSet())),
                        AgentAnswers::group,
                        answer);
            case ELECT_MASTER ->
                reply(service.electMaster(requests.electMaster(frame.getElectMaster())), AgentAnswers::elected, answer);
            case GROUP ->
                reply(
                        service.assessedGroup(requests.groupRef(frame.getGroup().getGroup())),
                        AgentAnswers::assessed,
                        answer);
            case CLUSTER -> answer.accept(new ControllerAnswer.Members("", List.of()));
            default -> throw new AssertionError("unhandled " + frame);
        }
    }

    private void lease(ServerFrame.Builder frame, LeaseAnswer lease) {
        AgentAnswers.heartbeat(frame, lease);
        frame.getHeartbeatBuilder().setLeaseMs(simulation.mutant().leaseTold(lease.leaseMs()));
    }

    private static void withLiveMasterOnly(ServerFrame.Builder frame, RoleView view) {
        AgentAnswers.group(frame, view);
        if (!view.masterAlive()) {
            frame.getGroupBuilder().getGroupBuilder().clearMaster();
        }
    }

    static GroupView view(RoleView view) {
        return AgentWire.view(AgentAnswers.of(view));
    }

    /** As a broker without an agent is told. */
    static GroupView view(BrokerGroup group) {
        return view(new RoleView(
                group, false, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>()));
    }

    private static <T> void reply(
            CompletionStage<Reply<T>> stage,
            BiConsumer<ServerFrame.Builder, T> show,
            Consumer<ControllerAnswer> answer) {
        stage.whenComplete((reply, failed) -> {
            if (failed != null) {
                throw new AssertionError(failed);
            }
            ServerFrame.Builder frame = Replies.of(reply, show);
            if (reply instanceof Reply.NotLeader<T> notLeader) {
                notLeader.leader().ifPresent(leader -> frame.getLeaderBuilder().setAddress(leader.value()));
            }
            answer.accept(AgentWire.answer(frame.build()));
        });
    }
}
