package io.mqcontroller.server.remoting;

import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.ResponseCode;
import java.util.List;
import java.util.SortedMap;

/** Makes the answers of RocketMQ's protocol, with RocketMQ's names of fields. */
final class Answers {
    private Answers() {}

    /** Code 1001. Brokers take the set and its epoch from the body. */
    static Answer altered(RoleView view) {
        return Answer.success()
                .with("newSyncStateSetEpoch", view.group().syncStateSet().epoch())
                .withBody(JsonBodies.syncStateSet(view.group().syncStateSet()));
    }

    /** Code 1002. Brokers act on both outcomes, the new master and the one that is still there. */
    static Answer elected(Elected elected) {
        BrokerGroup group = elected.view().group();
        Answer answer = elected.changed()
                ? Answer.success().withBody(JsonBodies.election(group))
                : Answer.of(ResponseCode.MASTER_STILL_EXIST, "the master is still the one it was")
                        .withBody(JsonBodies.unchangedElection(group.syncStateSet()));
        return withMaster(answer, group)
                .with("masterEpoch", group.masterEpoch())
                .with("syncStateSetEpoch", group.syncStateSet().epoch());
    }

    /** Code 1003. A master is named only while it lives: without one the broker goes on to ask for an election. */
    static Answer registered(RoleView view) {
        BrokerGroup group = view.group();
        Answer answer = named(Answer.success(), group.key());
        if (group.master().isPresent() && view.masterAlive()) {
            withMaster(answer, group)
                    .with("masterEpoch", group.masterEpoch())
                    .with("syncStateSetEpoch", group.syncStateSet().epoch());
        }
        return answer.withBody(JsonBodies.syncStateSet(group.syncStateSet()));
    }

    /** Code 1004. The recorded master, alive or not. */
    static Answer replicaInfo(RoleView view) {
        BrokerGroup group = view.group();
        return withMaster(Answer.success(), group)
                .with("masterEpoch", group.masterEpoch())
                .withBody(JsonBodies.syncStateSet(group.syncStateSet()));
    }

    /** Code 1005. Every controller answers, not only the leader. */
    static Answer metadataInfo(ControllerMembers members) {
        RaftStatus now = members.status().get();
        boolean selfLeads = now.role() == RoleName.LEADER && now.ready();
        SortedMap<NodeId, String> addresses = members.addresses();
        Answer answer = Answer.success();
        members.leader().ifPresent(leader -> {
            if (addresses.containsKey(leader)) {
                answer.with("controllerLeaderAddress", addresses.get(leader));
            }
            answer.with("controllerLeaderId", leader.value());
        });
        StringBuilder peers = new StringBuilder();
        addresses.forEach(
                (id, address) -> peers.append(id).append(':').append(address).append(';'));
        return answer.with("group", members.group())
                .with("isLeader", Boolean.toString(selfLeads))
                .with("peers", peers.toString());
    }

    /** Code 1006. */
    static Answer syncStateData(List<RoleView> views) {
        return Answer.success().withBody(JsonBodies.replicasInfo(views));
    }

    /** Code 1012. */
    static Answer nextBrokerId(GroupKey group, long id) {
        return named(Answer.success(), group).with("nextBrokerId", id);
    }

    /** Code 1013, and what refusals of 1003 and 1013 carry. */
    static Answer named(Answer answer, GroupKey group) {
        return answer.with("brokerName", group.brokerName()).with("clusterName", group.cluster());
    }

    /** Code 1008. */
    static Answer roleChanged(BrokerGroup group) {
        return withMaster(Answer.of(RequestCode.NOTIFY_BROKER_ROLE_CHANGED, ""), group)
                .with("masterEpoch", group.masterEpoch())
                .with("syncStateSetEpoch", group.syncStateSet().epoch())
                .withBody(JsonBodies.syncStateSet(group.syncStateSet()));
    }

    private static Answer withMaster(Answer answer, BrokerGroup group) {
        group.masterReplica()
                .ifPresent(master -> answer.with("masterAddress", master.address())
                        .with("masterBrokerId", master.id().value()));
        return answer;
    }
}
