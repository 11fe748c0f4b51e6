package io.mqcontroller.server.messages;

import io.mqcontroller.controller.api.AssessedView;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.ElectMasterReply;
import io.mqcontroller.proto.controller.GroupReply;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.HandOverOrder;
import io.mqcontroller.proto.controller.HeartbeatReply;
import io.mqcontroller.proto.controller.LogOrder;
import io.mqcontroller.proto.controller.Redundancy;
import io.mqcontroller.proto.controller.ReplicaView;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.SwitchOverReply;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.broker.ReplicationTlsMode;

/** Writes the content of answers to agents and tools: groups, elections and leases as protobuf messages. */
public final class AgentAnswers {
    private AgentAnswers() {}

    public static void group(ServerFrame.Builder frame, RoleView view) {
        frame.setGroup(GroupReply.newBuilder().setGroup(of(view)));
    }

    public static void assessed(ServerFrame.Builder frame, AssessedView assessed) {
        frame.setGroup(GroupReply.newBuilder()
                .setGroup(of(assessed.view()))
                .setRedundancy(Redundancy.newBuilder().addAllDispensable(StateMessages.ids(assessed.dispensable()))));
    }

    public static void elected(ServerFrame.Builder frame, Elected elected) {
        frame.setElectMaster(
                ElectMasterReply.newBuilder().setGroup(of(elected.view())).setChanged(elected.changed()));
    }

    public static void switchedOver(ServerFrame.Builder frame, Elected elected) {
        frame.setSwitchOver(
                SwitchOverReply.newBuilder().setGroup(of(elected.view())).setChanged(elected.changed()));
    }

    public static void heartbeat(ServerFrame.Builder frame, LeaseAnswer answer) {
        HeartbeatReply.Builder reply = HeartbeatReply.newBuilder()
                .setGroup(of(answer.view()))
                .setLeaseMs(answer.leaseMs())
                .setHasFormerMembers(answer.leaseMs() > 0
                        && answer.view().group().promotion().isPresent())
                .addAllLostTails(answer.lostTails())
                .setGroupMinimum(answer.groupMinimum())
                .setAckRule(
                        answer.ackRule() == AckRule.ALL_IN_SYNC
                                ? io.mqcontroller.proto.controller.AckRule.ALL_IN_SYNC
                                : io.mqcontroller.proto.controller.AckRule.WEAKER);
        answer.handOver()
                .ifPresent(order -> reply.setHandOver(HandOverOrder.newBuilder()
                        .setOrder(order.number())
                        .setTo(order.to().value())
                        .setPrepareMs(io.mqcontroller.controller.api.HandOverOrder.PREPARE_MS)
                        .setLimitMs(order.limitMs())
                        .setMaxLagBytes(order.maxLagBytes())));
        answer.logOrder()
                .ifPresent(order -> reply.setLogOrder(
                        LogOrder.newBuilder().setOrder(order.number()).setNewestBytes(order.newestBytes())));
        answer.settings().ifPresent(reply::setSettings);
        frame.setHeartbeat(reply);
    }

    public static GroupView of(RoleView view) {
        BrokerGroup group = view.group();
        GroupView.Builder message = GroupView.newBuilder()
                .setGroup(StateMessages.of(group.key()))
                .setMaster(StateMessages.id(group.master()))
                .setMasterEpoch(group.masterEpoch())
                .setSyncStateSetEpoch(group.syncStateSet().epoch());
        for (BrokerId member : group.syncStateSet().members()) {
            message.addSyncStateSet(member.value());
        }
        for (Replica replica : group.replicas().values()) {
            PeerProfile profile = view.profiles().getOrDefault(replica.id(), PeerProfile.UNKNOWN);
            message.addReplicas(ReplicaView.newBuilder()
                    .setBrokerId(replica.id().value())
                    .setAddress(replica.address())
                    .setHaAddress(view.haAddresses().getOrDefault(replica.id(), ""))
                    .setAlive(view.alive().getOrDefault(replica.id(), false))
                    .setAgent(replica.agent())
                    .addAllSourceHosts(view.sourceHostsOf(replica.id()))
                    .setZone(view.zones().getOrDefault(replica.id(), ""))
                    .setReplicationTls(
                            profile.tls().map(ReplicationTlsMode::text).orElse(""))
                    .setPeerTokenDigest(profile.tokenDigest())
                    .setDrained(replica.drained()));
        }
        return message.build();
    }
}
