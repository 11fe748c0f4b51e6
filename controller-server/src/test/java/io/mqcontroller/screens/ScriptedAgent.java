package io.mqcontroller.screens;

import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.proto.controller.AckRule;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.AlterSyncStateSetRequest;
import io.mqcontroller.proto.controller.ApplyBrokerIdRequest;
import io.mqcontroller.proto.controller.BrokerEndedRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.RegisterRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.SlaveStatus;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.server.daemon.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plays a broker with the agent and its default settings, over the native protocol. It takes the role that the leader gives it. */
final class ScriptedAgent extends ScriptedBroker {
    private final GroupName name;
    private final HeartbeatRequest.Builder reports = HeartbeatRequest.newBuilder();
    private GroupView known = GroupView.getDefaultInstance();
    private @Nullable RawClient connection;
    private boolean rejectedCopy;

    ScriptedAgent(ScriptedGroup group, long id, String host, int port, int minInSyncReplicas) {
        super(group, id, host, port);
        name = GroupName.newBuilder()
                .setCluster(ScriptedCluster.NAME)
                .setBrokerName(group.name)
                .build();
        report("""
                status {
                  companion: COMPANION_READY
                  health {}
                  durability {
                    all_ack: true sync_flush: true min_in_sync_replicas: %d in_sync_replicas: 1 file_reserved_hours: 72
                    lease_mode: "safe" lease_ms: 2000 client_failover: "killFrozenBroker"
                  }
                }
                """.formatted(minInSyncReplicas));
    }

    /** Adds these fields, in protobuf's text format, to all further heartbeats. */
    synchronized void report(String fields) {
        reports.mergeFrom(Fixture.merge(fields, HeartbeatRequest.newBuilder()).build());
    }

    @Override
    void join() {
        require(ClientFrame.newBuilder()
                .setApplyBrokerId(ApplyBrokerIdRequest.newBuilder()
                        .setGroup(name)
                        .setBrokerId(id)
                        .setRegisterCheckCode(address + ";1")));
        require(ClientFrame.newBuilder().setRegister(registration().setAddress(address)));
        require(heartbeat());
    }

    /** Runs as a second broker with this replica's identity, which the leader has rejected. */
    synchronized void actAsRejectedCopy() {
        rejectedCopy = true;
    }

    @Override
    void askForMaster() {
        require(ClientFrame.newBuilder()
                .setElectMaster(ElectMasterRequest.newBuilder().setGroup(name).setBrokerId(id)));
        beat();
    }

    @Override
    synchronized void alterSyncStateSet(Set<Long> members) {
        beat();
        require(ClientFrame.newBuilder()
                .setAlterSyncStateSet(AlterSyncStateSetRequest.newBuilder()
                        .setGroup(name)
                        .setBrokerId(id)
                        .setMasterEpoch(known.getMasterEpoch())
                        .setKnownSetEpoch(known.getSyncStateSetEpoch())
                        .addAllNewSet(members)));
    }

    /** The companion of a master reports its exit. */
    @Override
    synchronized void kill() {
        boolean reportsExit = isAlive() && known.getMaster() == id && !rejectedCopy && !group.cluster.isClosing();
        super.kill();
        if (reportsExit) {
            require(ClientFrame.newBuilder()
                    .setBrokerEnded(BrokerEndedRequest.newBuilder()
                            .setGroup(name)
                            .setBrokerId(id)
                            .setMasterEpoch(known.getMasterEpoch())));
            disconnect();
        }
    }

    @Override
    void sendHeartbeat() throws IOException {
        call(
                rejectedCopy
                        ? ClientFrame.newBuilder().setRegister(registration().setRejectedAddress(address))
                        : heartbeat());
    }

    private RegisterRequest.Builder registration() {
        return RegisterRequest.newBuilder().setGroup(name).setBrokerId(id).setHaAddress(address);
    }

    private synchronized ClientFrame.Builder heartbeat() {
        boolean master = known.getMaster() == id;
        HeartbeatRequest.Builder beat = reports.clone()
                .setGroup(name)
                .setBrokerId(id)
                .setAddress(address)
                .setHaAddress(address)
                .setTimeoutMs(TIMEOUT_MS)
                .setAckRule(AckRule.ALL_IN_SYNC)
                .setRole(master ? AgentRole.MASTER : known.getMaster() == 0 ? AgentRole.FENCED : AgentRole.SLAVE)
                .setRoleEpoch(known.getMasterEpoch())
                .setKnownMasterEpoch(known.getMasterEpoch());
        boolean hasLog = known.getMasterEpoch() > 0;
        beat.setLastEpoch(hasLog ? known.getMasterEpoch() : -1).setMaxOffset(hasLog ? LOG_END : 0);
        beat.getHandOverBuilder();
        beat.getKnownBuilder()
                .setMaster(known.getMaster())
                .setMasterEpoch(known.getMasterEpoch())
                .addAllSyncStateSet(known.getSyncStateSetList())
                .setSyncStateSetEpoch(known.getSyncStateSetEpoch());
        AgentStatus.Builder status = beat.getStatusBuilder();
        status.getHealthBuilder().setSyncStateSetEpoch(known.getSyncStateSetEpoch());
        for (ScriptedBroker slave : group.brokers) {
            if (master && slave.id != id) {
                status.addSlaves(SlaveStatus.newBuilder()
                        .setBrokerId(slave.id)
                        .setConnected(slave.isAlive())
                        .setLagMessages(0));
            }
        }
        return ClientFrame.newBuilder().setHeartbeat(beat);
    }

    private void require(ClientFrame.Builder request) {
        insist(() -> {
            ServerFrame reply = call(request);
            return reply.getStatus().getCode() == StatusCode.OK
                    ? ""
                    : reply.getStatus().toString();
        });
    }

    private synchronized ServerFrame call(ClientFrame.Builder request) throws IOException {
        if (connection == null) {
            connection = RawClient.greet(group.cluster.leaderAddress(), host, NodeKind.AGENT);
        }
        ServerFrame reply = connection.call(request);
        if (reply.hasHeartbeat()) {
            known = reply.getHeartbeat().getGroup();
            if (reply.getHeartbeat().hasSettings()) {
                reports.getStatusBuilder()
                        .getSettingsBuilder()
                        .setRevision(reply.getHeartbeat().getSettings().getRevision());
            }
        } else if (reply.getStatus().getCode() == StatusCode.NOT_LEADER) {
            disconnect();
        }
        return reply;
    }

    @Override
    synchronized void disconnect() {
        try {
            if (connection != null) {
                connection.close();
                connection = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
