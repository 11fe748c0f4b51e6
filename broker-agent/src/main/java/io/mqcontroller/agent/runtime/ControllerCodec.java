package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentSettings;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerList;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.HandOverOrder;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.AlterSyncStateSetRequest;
import io.mqcontroller.proto.controller.ApplyBrokerIdRequest;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.Candidacy;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.ClusterReply;
import io.mqcontroller.proto.controller.ClusterRequest;
import io.mqcontroller.proto.controller.ControllerMember;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.ElectableOffer;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupRequest;
import io.mqcontroller.proto.controller.HandOverReport;
import io.mqcontroller.proto.controller.HeartbeatReply;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.KnownState;
import io.mqcontroller.proto.controller.NextBrokerIdRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.RegisterRequest;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.SettingsReport;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.UnfitCode;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.shared.broker.MessageBounds;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Converts the core's values to messages of {@code controller.proto} and back. */
public final class ControllerCodec {
    private static final int PROTOCOL_VERSION = 1;
    /** The request id of a frame that gets no response. The core never uses it. */
    private static final long UNANSWERED = ControllerConnection.PROOF - 1;

    /** The request id of the announcement of a stop. It has its own, because a controller may reject an {@link #UNANSWERED} frame. */
    static final long STOP = UNANSWERED - 1;

    /** A controller closes the connection when a heartbeat is too long. A status has this size only with an unusually long text. */
    private static final int MAX_STATUS_BYTES = FrameFormat.MAX_FIRST_PAYLOAD_BYTES / 4;

    private final GroupName group;
    private final String zone;
    private final String leaseMode;
    private final long leaseMs;
    private final List<String> clientFailover;
    private final Supplier<ReplicaDescription> descriptions;

    ControllerCodec(AgentConfig config, Supplier<ReplicaDescription> descriptions) {
        // The first map makes protobuf build its descriptors. In the first heartbeat of a busy broker, that outlasts
        // the leader's timeout.
        var _ = DurabilitySettings.newBuilder().putClientSettings("", "").build();
        AgentSettings settings = config.settings();
        clientFailover = clientFailover(config);
        this.descriptions = descriptions;
        this.zone = config.textOrEmpty(AgentKeys.ZONE);
        leaseMode = settings.leaseMode().name().toLowerCase(Locale.ROOT);
        leaseMs = settings.leaseMs();
        group = GroupName.newBuilder()
                .setCluster(settings.cluster())
                .setBrokerName(settings.brokerName())
                .build();
    }

    GroupName group() {
        return group;
    }

    /** The frame with which a connection begins. */
    public static ClientFrame hello(String softwareVersion) {
        return ClientFrame.newBuilder()
                .setRequestId(1)
                .setHello(ClientHello.newBuilder()
                        .setProtocolVersion(PROTOCOL_VERSION)
                        .setKind(NodeKind.AGENT)
                        .setSoftwareVersion(softwareVersion))
                .build();
    }

    /** Announces a graceful stop. It has no epoch, so that it ends no lease. */
    ClientFrame stops(long brokerId) {
        return ClientFrame.newBuilder()
                .setRequestId(STOP)
                .setBrokerEnded(BrokerEndedRequest.newBuilder()
                        .setGroup(group)
                        .setBrokerId(brokerId)
                        .setObserved(BrokerEnd.BROKER_STOPS))
                .build();
    }

    ClientFrame frame(long requestId, ControllerRequest request) {
        ClientFrame.Builder frame = ClientFrame.newBuilder().setRequestId(requestId);
        return switch (request) {
            case ControllerRequest.Heartbeat heartbeat ->
                frame.setHeartbeat(heartbeat(heartbeat)).build();
            case ControllerRequest.NextBrokerId _ ->
                frame.setNextBrokerId(NextBrokerIdRequest.newBuilder().setGroup(group))
                        .build();
            case ControllerRequest.ApplyBrokerId apply ->
                frame.setApplyBrokerId(ApplyBrokerIdRequest.newBuilder()
                                .setGroup(group)
                                .setBrokerId(apply.brokerId())
                                .setRegisterCheckCode(apply.checkCode()))
                        .build();
            case ControllerRequest.Register register ->
                frame.setRegister(RegisterRequest.newBuilder()
                                .setGroup(group)
                                .setBrokerId(register.brokerId())
                                .setAddress(register.rejected() ? "" : register.address())
                                .setRejectedAddress(register.rejected() ? register.address() : "")
                                .setHaAddress(register.haAddress()))
                        .build();
            case ControllerRequest.AlterSyncStateSet alter -> {
                AlterSyncStateSetRequest.Builder change = AlterSyncStateSetRequest.newBuilder()
                        .setGroup(group)
                        .setBrokerId(alter.brokerId())
                        .setMasterEpoch(alter.masterEpoch())
                        .addAllNewSet(alter.newSet())
                        .setKnownSetEpoch(alter.knownSetEpoch());
                if (alter.electable().isPresent()) {
                    change.setElectable(message(alter.electable().get()));
                }
                yield frame.setAlterSyncStateSet(change).build();
            }
            case ControllerRequest.ElectMaster elect ->
                frame.setElectMaster(
                                ElectMasterRequest.newBuilder().setGroup(group).setBrokerId(elect.brokerId()))
                        .build();
            case ControllerRequest.GetGroup _ ->
                frame.setGroup(GroupRequest.newBuilder().setGroup(group)).build();
            case ControllerRequest.GetCluster _ ->
                frame.setCluster(ClusterRequest.getDefaultInstance()).build();
        };
    }

    private static SlaveStatus.Builder status(ControllerRequest.SlaveStatus slave) {
        SlaveStatus.Builder status = SlaveStatus.newBuilder()
                .setBrokerId(slave.brokerId())
                .setLagBytes(slave.lagBytes())
                .setLagMs(slave.lagMs())
                .setConnected(slave.connected());
        return slave.lagMessages() < 0 ? status : status.setLagMessages(slave.lagMessages());
    }

    /** Adds what the core and the agent's keys know to the broker's own part. */
    private AgentStatus status(ControllerRequest.Heartbeat heartbeat, AgentStatus ofBroker) {
        AgentStatus.Builder status = ofBroker.toBuilder()
                .setLeaseRemainingMs(heartbeat.status().leaseRemainingMs())
                .setFencings(heartbeat.status().fencings())
                .setZone(zone);
        status.getDurabilityBuilder()
                .setLeaseMode(leaseMode)
                .setLeaseMs(leaseMs)
                .addAllClientFailover(clientFailover);
        heartbeat.status().slaves().forEach(slave -> status.addSlaves(status(slave)));
        // The probe that would update the store's condition hangs with the disk.
        heartbeat
                .unfit()
                .filter(unfit -> unfit.code() == Unfitness.Code.STORE_HUNG)
                .ifPresent(hung -> status.setStoreRejection(hung.text()));
        AgentStatus whole = status.build();
        return whole.getSerializedSize() > MAX_STATUS_BYTES ? MessageBounds.bound(whole) : whole;
    }

    private HeartbeatRequest heartbeat(ControllerRequest.Heartbeat heartbeat) {
        ReplicaDescription replica = descriptions.get();
        KnownState.Builder known = known(heartbeat.known()).setWritesBlocked(heartbeat.writesBlocked());
        heartbeat.electable().ifPresent(offer -> known.setElectable(message(offer)));
        return HeartbeatRequest.newBuilder()
                .setGroup(group)
                .setBrokerId(heartbeat.brokerId())
                .setAddress(heartbeat.address())
                .setHaAddress(heartbeat.haAddress())
                .setLastEpoch(heartbeat.lastEpoch())
                .setKnownMasterEpoch(heartbeat.knownMasterEpoch())
                .setMaxOffset(heartbeat.maxOffset())
                .setConfirmOffset(heartbeat.confirmOffset())
                .setTimeoutMs(heartbeat.timeoutMs())
                .setPriority(heartbeat.priority())
                .setRole(AgentRole.valueOf(heartbeat.role().name()))
                .setRoleEpoch(heartbeat.roleEpoch())
                .setAckRule(io.mqcontroller.proto.controller.AckRule.valueOf(
                        heartbeat.ackRule().name()))
                .setLearner(heartbeat.learner())
                .setResigns(heartbeat.resigns())
                .setUnfit(Unfitness.textOf(heartbeat.unfit()))
                .setUnfitCode(heartbeat
                        .unfit()
                        .map(unfit -> UnfitCode.valueOf("UNFIT_" + unfit.code()))
                        .orElse(UnfitCode.UNFIT_UNSPECIFIED))
                .setStatus(status(heartbeat, replica.status()))
                .setHandOver(HandOverReport.newBuilder()
                        .setOrder(heartbeat.handOver().order())
                        .setTo(heartbeat.handOver().to())
                        .setSeeksSuccessor(heartbeat.handOver().seeksSuccessor())
                        .setSuccessor(heartbeat.handOver().successor())
                        .setPausedMs(heartbeat.handOver().pausedMs())
                        .setFailed(heartbeat.handOver().failed()))
                .setRegisteredMs(heartbeat.registeredMs())
                .setMasterGone(heartbeat.masterGone())
                .setMasterUnreachable(heartbeat.masterUnreachable())
                .setKnown(known)
                .setCandidacy(candidacy(replica, heartbeat.address()))
                .build();
    }

    private static List<String> clientFailover(AgentConfig config) {
        List<String> means = new ArrayList<>();
        if (config.get(AgentKeys.KILL_FROZEN_BROKER)
                && config.get(AgentKeys.COMPANION)
                && config.get(AgentKeys.RELAY_SENDS_AT_STOP_MS) > 0) {
            means.add("killFrozenBroker");
        }
        if (!config.textOrEmpty(AgentKeys.MASTER_ADDRESS).isEmpty()) {
            means.add("masterAddress");
        }
        config.masterService().ifPresent(service -> means.add("masterService"));
        return means.isEmpty() ? List.of("routeRefresh") : means;
    }

    static ClientFrame withClocks(ClientFrame heartbeat, long wallMs, long monotonicMs) {
        ClientFrame.Builder frame = heartbeat.toBuilder();
        frame.getHeartbeatBuilder()
                .getStatusBuilder()
                .getClockBuilder()
                .setWallMs(wallMs)
                .setMonotonicMs(monotonicMs);
        return frame.build();
    }

    static ClientFrame withTruncations(ClientFrame heartbeat, TruncationReport report) {
        ClientFrame.Builder frame = heartbeat.toBuilder();
        frame.getHeartbeatBuilder().getStatusBuilder().setTruncations(report);
        return frame.build();
    }

    static ClientFrame withSettings(ClientFrame heartbeat, SettingsReport report) {
        ClientFrame.Builder frame = heartbeat.toBuilder();
        frame.getHeartbeatBuilder().getStatusBuilder().setSettings(report);
        return frame.build();
    }

    static ClientFrame relayed(RelayedResponse response) {
        return ClientFrame.newBuilder()
                .setRequestId(UNANSWERED)
                .setRelayed(response)
                .build();
    }

    private static Candidacy.Builder candidacy(ReplicaDescription replica, String ownAddress) {
        // A master that needs no slave accepts writes sooner if it begins alone.
        DurabilitySettings durability = replica.status().getDurability();
        boolean needsSlaves = durability.getAllAck() && durability.getMinInSyncReplicas() > 1;
        Candidacy.Builder candidacy = Candidacy.newBuilder()
                .setAwaitsLease(true)
                .setStaysElectable(replica.staysElectable())
                .setKeepsMembers(needsSlaves)
                .setMinOffset(replica.log().minOffset())
                .setDurableOffset(replica.log().durableOffset())
                .setBacklogOffset(replica.log().backlogOffset())
                .setTailKept(replica.log().tailKept());
        // The controllers know this broker by its registered address, which may be a name.
        replica.lastWriter()
                .ifPresent(writer -> candidacy.setLastWriter(writer.isThisBroker() ? ownAddress : writer.address()));
        return candidacy;
    }

    private static ElectableOffer.Builder message(ControllerRequest.ElectableOffer offer) {
        return ElectableOffer.newBuilder()
                .setRecorded(offer.recorded())
                .addAllVouched(offer.vouched())
                .setLogEpoch(offer.logEpoch())
                .setLogEnd(offer.logEnd());
    }

    private static KnownState.Builder known(GroupView view) {
        return KnownState.newBuilder()
                .setMaster(view.master())
                .setMasterEpoch(view.masterEpoch())
                .addAllSyncStateSet(view.syncStateSet().members())
                .setSyncStateSetEpoch(Math.max(0, view.syncStateSet().epoch()));
    }

    /** Leaves out what is no address, and a name that is too long or not one line. */
    static ControllerAnswer.Members members(ClusterReply reply) {
        String cluster = reply.getControllerCluster();
        return new ControllerAnswer.Members(
                cluster.matches(".{1,255}") ? cluster : "",
                reply.getMembersList().stream()
                        .map(ControllerMember::getAddress)
                        .filter(Addresses::isValid)
                        .distinct()
                        .limit(ControllerList.MAX_MEMBERS)
                        .toList());
    }

    /** Reads an answer. An answer of an unknown kind counts as "not done". */
    static ControllerAnswer answer(ServerFrame frame) {
        if (frame.getStatus().getCode() != StatusCode.OK) {
            return new ControllerAnswer.NotDone(
                    reason(frame.getStatus().getCode()),
                    frame.getStatus().getMessage(),
                    frame.getLeader().getAddress());
        }
        return switch (frame.getKindCase()) {
            case NEXT_BROKER_ID ->
                new ControllerAnswer.BrokerIdOffered(frame.getNextBrokerId().getBrokerId());
            case APPLY_BROKER_ID -> new ControllerAnswer.BrokerIdTaken();
            case GROUP -> new ControllerAnswer.Group(view(frame.getGroup().getGroup()));
            case ELECT_MASTER ->
                new ControllerAnswer.Group(view(frame.getElectMaster().getGroup()));
            case HEARTBEAT ->
                new ControllerAnswer.Heartbeat(
                        view(frame.getHeartbeat().getGroup()),
                        frame.getHeartbeat().getLeaseMs(),
                        ackRule(frame.getHeartbeat().getAckRule()),
                        order(frame.getHeartbeat()),
                        frame.getHeartbeat().getHasFormerMembers(),
                        frame.getHeartbeat().getGroupMinimum());
            case CLUSTER -> members(frame.getCluster());
            default ->
                new ControllerAnswer.NotDone(
                        ControllerAnswer.Reason.OTHER, "an answer of kind " + frame.getKindCase(), "");
        };
    }

    private static Optional<HandOverOrder> order(HeartbeatReply reply) {
        io.mqcontroller.proto.controller.HandOverOrder order = reply.getHandOver();
        return reply.hasHandOver()
                ? Optional.of(new HandOverOrder(
                        order.getOrder(),
                        order.getTo(),
                        order.getLimitMs(),
                        order.getMaxLagBytes(),
                        order.getPrepareMs()))
                : Optional.empty();
    }

    static GroupView view(io.mqcontroller.proto.controller.GroupView view) {
        return new GroupView(
                view.getMaster(),
                view.getMasterEpoch(),
                SyncStateSet.of(view.getSyncStateSetEpoch(), view.getSyncStateSetList()),
                view.getReplicasList().stream().map(ControllerCodec::replica).toList());
    }

    private static ReplicaView replica(io.mqcontroller.proto.controller.ReplicaView replica) {
        return new ReplicaView(
                replica.getBrokerId(),
                replica.getAddress(),
                replica.getHaAddress(),
                replica.getAlive(),
                replica.getAgent(),
                replica.getZone(),
                replica.getSourceHostsList(),
                profile(replica));
    }

    /** A leader of 0.7.0 passes no report on, so each replica's own announcement decides on TLS. */
    private static PeerProfile profile(io.mqcontroller.proto.controller.ReplicaView replica) {
        return replica.hasReplicationTls() && replica.getAgent()
                ? new PeerProfile(
                        Optional.of(replica.getReplicationTls())
                                .filter(mode -> !mode.isEmpty())
                                .map(ReplicationTlsMode::announced),
                        replica.getPeerTokenDigest())
                : PeerProfile.PLAIN;
    }

    private static AckRule ackRule(io.mqcontroller.proto.controller.AckRule rule) {
        // The stronger rule is the safe one to keep when the leader does not name one.
        return rule == io.mqcontroller.proto.controller.AckRule.WEAKER ? AckRule.WEAKER : AckRule.ALL_IN_SYNC;
    }

    private static ControllerAnswer.Reason reason(StatusCode code) {
        try {
            return ControllerAnswer.Reason.valueOf(code.name());
        } catch (IllegalArgumentException noSuchReason) {
            return ControllerAnswer.Reason.OTHER;
        }
    }
}
