package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.GroupLifecycle;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.proto.controller.Survival;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists where the JSON of a group differs from its message. */
public final class GroupJson {

    private static final JsonView<DurabilitySettings> DURABILITY = DurabilityView.create();

    private static final JsonView<Survival> SURVIVAL = JsonView.of(Survival.getDefaultInstance())
            .set("failure", survival -> survival.getFailure().toLowerCase(Locale.ROOT))
            .set("verdict", survival -> survival.getVerdict().toLowerCase(Locale.ROOT));

    private static final JsonView<SlaveLag> LAG = JsonView.of(SlaveLag.getDefaultInstance())
            .rename("bytes", "lagBytes")
            .rename("ms", "lagMs")
            .rename("messages", "lagMessages")
            .nullIfEmpty("aheadBytes")
            .rename("source", "connectedToMaster")
            .set("connectedToMaster", lag -> lag.getSource() == LagSource.CONNECTED)
            .nullUnless(
                    lag -> lag.getSource() == LagSource.CONNECTED || lag.getSource() == LagSource.NOT_CONNECTED,
                    "connectedToMaster");

    private static final JsonView<ReplicaStatus> REPLICA = JsonView.of(ReplicaStatus.getDefaultInstance())
            .rename("brokerId", "id")
            .rename("silentMs", "heartbeatAgeMs")
            .time("drainedAtWallMs", "drainedSince")
            .set("durability", replica -> DURABILITY.fields(replica.getDurability()))
            .nullIfEmpty("haAddress", "zone", "notElectable", "notInSync", "unfit", "cutOff", "durability", "health")
            .nullUnless(replica -> replica.getSilentMs() >= 0, "heartbeatAgeMs")
            .nullUnless(ReplicaStatus::getAgent, "leaseRemainingMs", "fencings")
            .omit(
                    "lag",
                    "lagKnown",
                    "learner",
                    "notElectableReason",
                    "notInSyncReason",
                    "unfitCode",
                    "logComparison",
                    "knownMaxOffset")
            .omit("brokerVersion", "brokerVersionWarning", "servesTruncations", "registeredMs", "certificateExpiryMs");

    private static final JsonView<GroupStatus> GROUP = JsonView.of(GroupStatus.getDefaultInstance())
            .group("group", GroupStatus::getGroup)
            .set(
                    "replicas",
                    group -> group.getReplicasList().stream()
                            .map(replica -> fields(group, replica))
                            .toList())
            .set("problem", group -> ProblemJson.PROBLEM.fields(group.getProblem()))
            .set(
                    "losses",
                    group -> group.getLossesList().stream()
                            .map(loss -> LossJson.fields(group.getGroup(), loss))
                            .toList())
            .set("pause", group -> ProblemJson.PAUSE.fields(group.getPause()))
            .set("survives", group -> SURVIVAL.fields(group.getSurvivesList()))
            .nullIfEmpty("master", "trouble", "problem", "pause")
            .set("acceptsWrites", group -> group.getAssessment().getAcceptsWrites())
            .set("problems", group -> group.getAssessment().getProblemsList())
            .set("successors", group -> group.getAssessment().getSuccessorsList())
            .set("phase", group -> phaseOf(group.getLifecycle()))
            .omit("troubleReason", "replicaProblem", "assessment", "lifecycle");

    private GroupJson() {}

    public static Map<String, @Nullable Object> fields(GroupStatus group) {
        return GROUP.fields(group);
    }

    private static Map<String, @Nullable Object> fields(GroupStatus group, ReplicaStatus replica) {
        boolean slave = replica.getBrokerId() != group.getMaster();
        Map<String, @Nullable Object> fields = REPLICA.fields(replica);
        fields.put("role", roleOf(group, replica));
        fields.put("inSync", group.getSyncStateSetList().contains(replica.getBrokerId()));
        fields.putAll(LAG.fields(slave ? replica.getLag() : SlaveLag.getDefaultInstance()));
        return fields;
    }

    public static String roleOf(GroupStatus group, ReplicaStatus replica) {
        if (replica.getRole() != AgentRole.AGENT_ROLE_UNSPECIFIED) {
            return replica.getRole().name().toLowerCase(Locale.ROOT);
        }
        return replica.getBrokerId() == group.getMaster() ? "master" : "slave";
    }

    public static String phaseOf(GroupLifecycle lifecycle) {
        return switch (lifecycle.getPhase()) {
            case GROUP_PHASE_ADDING -> "adding";
            case GROUP_PHASE_RETIRING -> "retiring";
            case GROUP_PHASE_RETIRED -> "retired";
            case GROUP_PHASE_UNSPECIFIED, GROUP_PHASE_SERVING -> "serving";
            case UNRECOGNIZED -> "unknown";
        };
    }
}
