package io.mqcontroller.controller.status;

import io.mqcontroller.controller.liveness.AgentCondition;
import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.SettingsState;
import io.mqcontroller.proto.controller.ReplicaSettings;
import io.mqcontroller.proto.controller.SettingsReport;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Judges how far the replicas of one group are with its central settings.
 *
 * @param revision that of the controllers
 * @param hasAny whether a setting applies to the group
 */
@NullMarked
record SettingsStatus(long revision, boolean hasAny) {
    static SettingsStatus of(BrokerSettings settings, GroupKey group) {
        long revision = settings.revisionOf(group);
        return new SettingsStatus(revision, revision != 0 && settings.hasAnyFor(group));
    }

    /**
     * Empty if no setting concerns the replica.
     *
     * @param agent empty if this leader has no report of an agent
     */
    Optional<ReplicaSettings> judge(boolean hasAgent, boolean alive, Optional<AgentCondition> agent) {
        SettingsReport report = agent.flatMap(AgentCondition::settings).orElse(SettingsReport.getDefaultInstance());
        if (revision == 0 && report.getRevision() == 0) {
            return Optional.empty();
        }
        boolean covered = hasAgent && (agent.isEmpty() || agent.get().settings().isPresent());
        SettingsState state = !covered ? SettingsState.NOT_COVERED : alive ? stateOf(report) : SettingsState.DOWN;
        ReplicaSettings.Builder judged = ReplicaSettings.newBuilder().setState(state.name());
        return switch (state) {
            case NOT_COVERED, DOWN, APPLIED -> hasAny ? Optional.of(judged.build()) : Optional.empty();
            case UNRECORDED, APPLYING -> Optional.of(judged.build());
            case REJECTED, PENDING_RESTART ->
                Optional.of(judged.addAllPendingRestart(report.getPendingRestartList())
                        .addAllRejected(report.getRejectedList())
                        .build());
        };
    }

    private SettingsState stateOf(SettingsReport report) {
        if (report.getRevision() != revision) {
            return report.getRevision() > revision ? SettingsState.UNRECORDED : SettingsState.APPLYING;
        } else if (report.getRejectedCount() > 0) {
            return SettingsState.REJECTED;
        }
        return report.getPendingRestartCount() > 0 ? SettingsState.PENDING_RESTART : SettingsState.APPLIED;
    }
}
