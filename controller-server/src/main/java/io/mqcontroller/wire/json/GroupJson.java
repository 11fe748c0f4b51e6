package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.GroupLifecycle;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.LostMessages;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.proto.controller.Reason;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.proto.controller.Survival;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists where the JSON of a group differs from its message. */
public final class GroupJson {

    private static final JsonView<DurabilitySettings> DURABILITY = DurabilityView.create();

    public static final JsonView<Outlook> OUTLOOK =
            JsonView.of(Outlook.getDefaultInstance()).set("verdict", GroupJson::verdictOf);

    public static final JsonView<LostMessages> LOST = JsonView.of(LostMessages.getDefaultInstance())
            .time("sinceWallMs", "since")
            .omit("countedMessages");

    public static final JsonView<Risk> RISK = JsonView.of(Risk.getDefaultInstance());

    private static final JsonView<Risk> LISTED_RISK =
            JsonView.of(Risk.getDefaultInstance()).omit("text", "remedy", "values");

    private static final JsonView<Reason> REASON = JsonView.of(Reason.getDefaultInstance());

    private static final JsonView<PlaceSurvival> PLACE = JsonView.of(PlaceSurvival.getDefaultInstance())
            .set("messages", place -> OUTLOOK.fields(place.getMessages()))
            .set("writes", place -> OUTLOOK.fields(place.getWrites()))
            .set("quorum", place -> OUTLOOK.fields(place.getQuorum()))
            .nullIfEmpty("machine", "zone");

    private static final JsonView<Survival> SURVIVAL = survivalWith(OUTLOOK::fields);

    private static final JsonView<Survival> LISTED_SURVIVAL =
            survivalWith(outlook -> Map.of("verdict", verdictOf(outlook)));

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
            .set(
                    "companion",
                    replica -> replica.getCompanion()
                            .name()
                            .replace("COMPANION_", "")
                            .toLowerCase(Locale.ROOT))
            .nullUnless(replica -> replica.getCompanionValue() != 0, "companion")
            .omit("roughLag", "starting", "canTakeOver", "switchoverTarget")
            .omit("brokerVersion", "brokerVersionWarning", "servesTruncations", "registeredMs", "certificateExpiryMs");

    private static final JsonView<GroupStatus> GROUP = JsonView.of(GroupStatus.getDefaultInstance())
            .group("group", GroupStatus::getGroup)
            .set(
                    "replicas",
                    group -> group.getReplicasList().stream()
                            .map(replica -> listed(group, replica))
                            .toList())
            .set("problem", group -> ProblemJson.PROBLEM.fields(group.getProblem()))
            .set(
                    "losses",
                    group -> group.getLossesList().stream()
                            .map(loss -> LossJson.fields(group.getGroup(), loss))
                            .toList())
            .set("pause", group -> ProblemJson.PAUSE.fields(group.getPause()))
            .set("survives", group -> LISTED_SURVIVAL.fields(group.getSurvivesList()))
            .set("risks", group -> LISTED_RISK.fields(group.getRisksList()))
            .set("lost", group -> LOST.fields(group.getLost()))
            .nullIfEmpty("master", "trouble", "problem", "pause", "lost")
            .set(
                    "acceptsWrites",
                    group -> isLivenessKnown(group) ? group.getAssessment().getAcceptsWrites() : null)
            .set("problems", group -> group.getAssessment().getProblemsList())
            .set("successors", group -> group.getAssessment().getSuccessorsList())
            .set("phase", group -> phaseOf(group.getLifecycle()))
            .omit("troubleReason", "replicaProblem", "assessment", "lifecycle", "places", "withoutQuorum");

    private GroupJson() {}

    private static JsonView<Survival> survivalWith(Function<Outlook, Object> answer) {
        return JsonView.of(Survival.getDefaultInstance())
                .set("messages", survival -> answer.apply(survival.getMessages()))
                .set("writes", survival -> answer.apply(survival.getWrites()))
                .set("failure", survival -> survival.getFailure().toLowerCase(Locale.ROOT))
                .set("verdict", survival -> survival.getVerdict().toLowerCase(Locale.ROOT));
    }

    /** A group among many. */
    public static Map<String, @Nullable Object> listed(GroupStatus group) {
        return GROUP.fields(group);
    }

    /** One group in full: also the answers for each place, and the codes and values with which its texts can be translated. */
    public static Map<String, @Nullable Object> fields(GroupStatus group) {
        Map<String, @Nullable Object> fields = listed(group);
        fields.put(
                "replicas",
                group.getReplicasList().stream()
                        .map(replica -> fields(group, replica))
                        .toList());
        fields.put("problem", group.hasProblem() ? ProblemJson.withReplicas(group.getProblem()) : null);
        fields.put(
                "replicaProblem",
                group.hasReplicaProblem() && !group.getReplicaProblem().equals(group.getProblem())
                        ? ProblemJson.withReplicas(group.getReplicaProblem())
                        : null);
        fields.put("troubleReason", fields(group.getTroubleReason()));
        fields.put("risks", RISK.fields(group.getRisksList()));
        fields.put("survives", SURVIVAL.fields(group.getSurvivesList()));
        fields.put("places", PLACE.fields(group.getPlacesList()));
        fields.put("withoutQuorum", OUTLOOK.fields(group.getWithoutQuorum()));
        return fields;
    }

    private static Map<String, @Nullable Object> fields(GroupStatus group, ReplicaStatus replica) {
        Map<String, @Nullable Object> fields = listed(group, replica);
        fields.put("starting", replica.getStarting());
        fields.put("canTakeOver", replica.getCanTakeOver());
        fields.put("learner", replica.getLearner());
        fields.put("notElectableReason", fields(replica.getNotElectableReason()));
        fields.put("notInSyncReason", fields(replica.getNotInSyncReason()));
        fields.put(
                "unfitCode",
                replica.getUnfit().isEmpty()
                        ? null
                        : replica.getUnfitCode().name().toLowerCase(Locale.ROOT));
        return fields;
    }

    private static @Nullable Object fields(Reason reason) {
        return reason.getCode().isEmpty() ? null : REASON.fields(reason);
    }

    /** False for the status of a controller that does not lead, in which no replica counts as alive. */
    public static boolean isLivenessKnown(GroupStatus group) {
        return !group.getState().equals("unknown");
    }

    /** An answer that was not given is unknown. */
    public static String verdictOf(Outlook outlook) {
        return outlook.getVerdict().isEmpty() ? "unknown" : outlook.getVerdict().toLowerCase(Locale.ROOT);
    }

    private static Map<String, @Nullable Object> listed(GroupStatus group, ReplicaStatus replica) {
        boolean slave = replica.getBrokerId() != group.getMaster();
        Map<String, @Nullable Object> fields = REPLICA.fields(replica);
        fields.put("alive", isLivenessKnown(group) ? replica.getAlive() : null);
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
