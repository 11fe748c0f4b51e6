package io.mqcontroller.server.console;

import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.Flapping;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.MessageLoss;
import io.mqcontroller.proto.controller.Reason;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.proto.controller.TruncatedTopic;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.wire.json.DurabilityView;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.JsonView;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists where the console's JSON of a group's details differs from the leader's message. */
@NullMarked
final class DetailsJson {

    private static final JsonView<DurabilitySettings> SETTINGS =
            DurabilityView.create().omit("fileReservedTime", "warnings");

    private static final JsonView<TruncatedTopic> TOPIC =
            JsonView.of(TruncatedTopic.getDefaultInstance()).rename("topic", "name");

    private static final JsonView<TruncationSummary> TAIL = JsonView.of(TruncationSummary.getDefaultInstance())
            .rename("firstStoredWallMs", "firstStoredAt")
            .rename("lastStoredWallMs", "lastStoredAt")
            .set("topics", tail -> TOPIC.fields(tail.getTopicsList()))
            .omit("id", "truncatedAtWallMs", "fromOffset", "firstEpoch", "lastEpoch", "bytes", "internalRecords")
            .omit("acknowledged", "state");

    private static final JsonView<MessageLoss> LOSS = JsonView.of(MessageLoss.getDefaultInstance())
            .rename("brokerId", "replica")
            .rename("atWallMs", "at")
            .set("truncation", loss -> TAIL.fields(loss.getTruncation()))
            .absentIfEmpty("truncation")
            .omit("masterEpoch", "unclean", "text");

    private static final JsonView<Flapping> FLAPPING =
            JsonView.of(Flapping.getDefaultInstance()).omit("flapping");

    private static final JsonView<SlaveLag> LAG = JsonView.of(SlaveLag.getDefaultInstance())
            .absentIfEmpty("bytes", "ms", "messages", "aheadBytes")
            .rename("bytes", "lagBytes")
            .rename("ms", "lagMs")
            .rename("messages", "lagMessages")
            .rename("source", "connected")
            .set("connected", lag -> lag.getSource() == LagSource.CONNECTED)
            .absentUnless(
                    lag -> lag.getSource() == LagSource.CONNECTED || lag.getSource() == LagSource.NOT_CONNECTED,
                    "connected");

    private static final JsonView<ReplicaStatus> REPLICA = JsonView.of(ReplicaStatus.getDefaultInstance())
            .rename("brokerId", "id")
            .absentIfEmpty("health", "clockSkewMs")
            .rename("durability", "settings")
            .set("settings", replica -> SETTINGS.fields(replica.getDurability()))
            .set("settingWarnings", replica -> replica.getDurability().getWarningsList())
            .set("notElectableReason", replica -> fields(replica.getNotElectableReason()))
            .set("notInSyncReason", replica -> fields(replica.getNotInSyncReason()))
            .absentUnless(replica -> isGiven(replica.getNotElectableReason()), "notElectableReason")
            .absentUnless(replica -> isGiven(replica.getNotInSyncReason()), "notInSyncReason")
            .absentUnless(ReplicaStatus::hasDurability, "settings", "settingWarnings")
            .absentUnless(ReplicaStatus::hasMinOffset, "minOffset", "lacksBacklog")
            .absentUnless(
                    replica -> replica.getRole() != AgentRole.AGENT_ROLE_UNSPECIFIED,
                    "role",
                    "leaseRemainingMs",
                    "fencings")
            .omit(
                    "lag",
                    "lagKnown",
                    "lagBytes",
                    "lagMs",
                    "connectedToMaster",
                    "priority",
                    "learner",
                    "drained",
                    "drainedAtWallMs")
            .omit("zone", "unfit", "rejectedCopies", "cutOff", "logComparison", "knownMaxOffset", "servesTruncations")
            .omit("brokerVersion", "brokerVersionWarning", "registeredMs", "certificateExpiryMs", "work", "unfitCode");

    private static final JsonView<GroupStatus> GROUP = JsonView.of(GroupStatus.getDefaultInstance())
            .group("name", GroupStatus::getGroup)
            .set(
                    "replicas",
                    group -> group.getReplicasList().stream()
                            .map(DetailsJson::fields)
                            .toList())
            .set("troubleReason", group -> fields(group.getTroubleReason()))
            .set("problem", group -> ProblemJson.PROBLEM.fields(group.getProblem()))
            .set("replicaProblem", group -> ProblemJson.PROBLEM.fields(group.getReplicaProblem()))
            .set("losses", group -> LOSS.fields(group.getLossesList()))
            .set("flapping", group -> FLAPPING.fields(group.getFlapping()))
            .absentIfEmpty("problem", "replicaProblem")
            .absentUnless(group -> !group.getReplicaProblem().equals(group.getProblem()), "replicaProblem")
            .absentUnless(group -> isGiven(group.getTroubleReason()), "troubleReason")
            .absentUnless(group -> group.getFlapping().getFlapping(), "flapping")
            .omit(
                    "master",
                    "masterEpoch",
                    "syncStateSet",
                    "syncStateSetEpoch",
                    "everElected",
                    "pause",
                    "assessment",
                    "lifecycle");

    private DetailsJson() {}

    static byte[] of(GroupStatus details) {
        return ConsoleJson.bytes(json -> Fields.write(json, GROUP.fields(details)));
    }

    private static Map<String, @Nullable Object> fields(ReplicaStatus replica) {
        Map<String, @Nullable Object> fields = REPLICA.fields(replica);
        fields.putAll(LAG.fields(replica.getLag()));
        return fields;
    }

    private static boolean isGiven(Reason reason) {
        return !reason.getCode().isEmpty();
    }

    /** The code and values of a text, for other languages. */
    private static Map<String, String> fields(Reason reason) {
        Map<String, String> fields = new TreeMap<>(reason.getValuesMap());
        fields.put("code", reason.getCode());
        return fields;
    }
}
