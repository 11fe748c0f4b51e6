package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.decide.ChangeSettings;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.SettingsScopes;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.replication.StorageFormat;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Decides the operators' requests about central broker settings, with what the leader knows of the members and the agents. */
@NullMarked
record SettingsRequests(LoopClock clock, DecisionLog log, AgentStatuses agents) {
    Decision<BrokerSettingsReply> list(SettingsScope named) {
        ClusterMetadata state = log.speculative();
        return SettingsScopes.resolve(state, named, false)
                .then(scope -> Decision.noChange(SettingsScopes.list(state, scope)));
    }

    Decision<BrokerSettingsChangeReply> change(ControllerService.ChangeBrokerSettings request) {
        if (!log.mayWrite(StorageFormat.BROKER_SETTINGS)) {
            return Decision.refused(
                    Refusal.PRECONDITION_FAILED,
                    "central broker settings need 0.8.0 on every controller, and one runs 0.7.0 or has not responded since"
                            + " this leader started; \"mqctl features\" names it. Upgrade or start it; nothing was changed");
        }
        ClusterMetadata state = log.speculative();
        return SettingsScopes.resolve(state, request.scope(), request.mayBeNew())
                .then(scope -> ChangeSettings.decide(state, scope, request.change(), this::reportsOf, clock.wallMs()));
    }

    private List<AgentStatus> reportsOf(BrokerGroup group) {
        return group.replicas().keySet().stream()
                .map(id -> agents.withoutLease(new ReplicaKey(group.key(), id)))
                .toList();
    }
}
