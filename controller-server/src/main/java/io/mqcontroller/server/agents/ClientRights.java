package io.mqcontroller.server.agents;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.ReplicaClaim;
import io.mqcontroller.server.access.Right;
import java.util.Optional;

/** Which right each request of agents and tools needs. Without an entry for a new request this does not compile. */
final class ClientRights {
    private ClientRights() {}

    static Right of(ClientFrame frame) {
        return switch (frame.getKindCase()) {
            case HELLO, PROOF, KIND_NOT_SET -> Right.NONE;
            case NEXT_BROKER_ID,
                    APPLY_BROKER_ID,
                    REGISTER,
                    HEARTBEAT,
                    ALTER_SYNC_STATE_SET,
                    BROKER_ENDED,
                    LOST_CALLS,
                    STARTING,
                    CENTRAL_SETTINGS,
                    RELAYED -> Right.BROKER;
            // Agents let the controller choose; who names the new master is an operator.
            case ELECT_MASTER -> frame.getElectMaster().getDesignate() ? Right.OPERATE : Right.BROKER;
            case GROUP, CLUSTER, MEMBERS -> Right.LOOK_UP;
            case MEMBERSHIP, SWITCH_OVER, DRAIN -> Right.OPERATE;
            case OPERATOR -> of(frame.getOperator());
        };
    }

    /** The group that a broker's request is about; empty for a request about none, and for those of operators. */
    static Optional<GroupName> groupOf(ClientFrame frame) {
        return switch (frame.getKindCase()) {
            case NEXT_BROKER_ID -> Optional.of(frame.getNextBrokerId().getGroup());
            case APPLY_BROKER_ID -> Optional.of(frame.getApplyBrokerId().getGroup());
            case REGISTER -> Optional.of(frame.getRegister().getGroup());
            case HEARTBEAT -> Optional.of(frame.getHeartbeat().getGroup());
            case ALTER_SYNC_STATE_SET ->
                Optional.of(frame.getAlterSyncStateSet().getGroup());
            case BROKER_ENDED -> Optional.of(frame.getBrokerEnded().getGroup());
            case LOST_CALLS -> Optional.of(frame.getLostCalls().getGroup());
            case STARTING -> Optional.of(frame.getStarting().getGroup());
            case CENTRAL_SETTINGS -> Optional.of(frame.getCentralSettings().getGroup());
            case ELECT_MASTER -> Optional.of(frame.getElectMaster().getGroup());
            case GROUP -> Optional.of(frame.getGroup().getGroup());
            case HELLO, PROOF, KIND_NOT_SET, CLUSTER, MEMBERS, MEMBERSHIP, SWITCH_OVER, DRAIN, OPERATOR, RELAYED ->
                Optional.empty();
        };
    }

    /** The replica for which a request speaks. A request for a new broker id speaks for none. */
    static ReplicaClaim claimOf(ClientFrame frame) {
        return switch (frame.getKindCase()) {
            case APPLY_BROKER_ID -> claim(frame, frame.getApplyBrokerId().getBrokerId(), "");
            case REGISTER ->
                claim(
                        frame,
                        frame.getRegister().getBrokerId(),
                        frame.getRegister().getAddress());
            case HEARTBEAT ->
                claim(
                        frame,
                        frame.getHeartbeat().getBrokerId(),
                        frame.getHeartbeat().getAddress());
            case ALTER_SYNC_STATE_SET ->
                claim(frame, frame.getAlterSyncStateSet().getBrokerId(), "");
            case BROKER_ENDED -> claim(frame, frame.getBrokerEnded().getBrokerId(), "");
            case LOST_CALLS -> claim(frame, frame.getLostCalls().getBrokerId(), "");
            case ELECT_MASTER -> claim(frame, frame.getElectMaster().getBrokerId(), "");
            default -> ReplicaClaim.NONE;
        };
    }

    private static ReplicaClaim claim(ClientFrame frame, long brokerId, String address) {
        GroupName group = groupOf(frame).orElseThrow();
        return new ReplicaClaim(group.getCluster(), group.getBrokerName(), brokerId, address);
    }

    /** The caller as far as this request is concerned: a broker's certificate may be for another group. */
    static Caller callerOf(ClientFrame frame, Caller ofConnection) {
        return groupOf(frame)
                .map(group -> ofConnection.inGroup(group.getCluster(), group.getBrokerName()))
                .orElse(ofConnection);
    }

    private static Right of(OperatorRequest request) {
        return switch (request.getKindCase()) {
            case NODE_STATUS,
                    GROUPS,
                    EVENTS,
                    STATE_HASH,
                    SECURITY,
                    FEATURES,
                    BROKER_SETTINGS,
                    MACHINES,
                    DRAIN_FORECAST -> Right.READ;
            case CLEAN_GROUP,
                    LOG_LEVEL,
                    CONFIG,
                    CONFIG_CHANGE,
                    BROKER_SETTINGS_CHANGE,
                    DIAGNOSTICS,
                    REPLICA_DIAGNOSTICS,
                    SNAPSHOT,
                    NODE_DRAIN,
                    COMPARE_LOGS,
                    COMMIT_NOTHING,
                    DISMISS_LOSS,
                    ANNOUNCE,
                    ADMIT_HOST,
                    PAUSE_ELECTIONS -> Right.OPERATE;
            case TRUNCATION ->
                request.getTruncation().getRequest().getAction() == TruncationAction.TRUNCATION_ACTION_LIST
                        ? Right.READ
                        : Right.OPERATE;
            case KIND_NOT_SET -> Right.NONE;
        };
    }
}
