package io.mqcontroller.mqctl.store;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.shared.text.Plural;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says in words what a replicated record changes; the group that it belongs to stands elsewhere. */
final class RecordText {
    private RecordText() {}

    static String of(MetadataRecord record) {
        return switch (record) {
            case MetadataRecord.MasterChanged r ->
                "master " + r.master().map(BrokerId::toString).orElse("none") + " under epoch " + r.masterEpoch()
                        + ", in sync " + text(r.syncStateSet()) + " ("
                        + r.reason().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + (r.unclean() ? ", UNCLEAN)" : ")");
            case MetadataRecord.SyncStateSetChanged r -> "in sync " + text(r.syncStateSet());
            case MetadataRecord.GroupCreated r ->
                "group created" + (r.masterEpoch() > 0 ? ", again: its epochs continue from " + r.masterEpoch() : "");
            case MetadataRecord.ReplicaAdded r -> "replica " + r.id() + " added at " + r.address();
            case MetadataRecord.ReplicaRegistered r ->
                "replica " + r.id() + " is at " + r.address() + (r.agent() ? ", with the agent" : "");
            case MetadataRecord.ReplicaDrained r -> "replica " + r.id() + (r.drained() ? " drained" : " undrained");
            case MetadataRecord.ServerDrained r -> r.server() + (r.drained() ? " drained" : " undrained");
            case MetadataRecord.WeakestAckRuleChanged r ->
                "weakest acknowledgement rule: "
                        + r.rule().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            case MetadataRecord.ReplicaLogParted r ->
                r.at().isPresent()
                        ? "replica " + r.id() + " diverges from the first master at offset " + r.at().getAsLong()
                        : "replica " + r.id() + " does not diverge from the first master";
            case MetadataRecord.ReplicaLogMarked r ->
                "replica " + r.id() + (r.mark().hasRestarted() ? " restarted; it had" : " has")
                        + " its commit log up to " + r.mark().writtenOffset() + ", on disk up to "
                        + r.mark().durableOffset();
            case MetadataRecord.PromotionChanged r ->
                r.promotion()
                        .map(open -> open.formerMembers().isEmpty()
                                        && open.switchedFrom().isPresent()
                                ? "replica " + open.switchedFrom().get() + " may return as master"
                                : "former members " + text(open.formerMembers()) + " stay electable")
                        .orElse("the master may accept writes");
            case MetadataRecord.LossesChanged r ->
                r.losses().isEmpty()
                        ? "no losses"
                        : r.losses().stream().map(MessageLoss::text).collect(Collectors.joining(" | ", "losses: ", ""));
            case MetadataRecord.PauseChanged r -> "elections " + text(r.pause());
            case MetadataRecord.GlobalPauseChanged r -> "elections of all groups " + text(r.pause());
            case MetadataRecord.LifecycleChanged r ->
                "phase: " + r.lifecycle().phase().code();
            case MetadataRecord.MinimumChanged r -> "an unset minInSyncReplicas is " + r.minimum();
            case MetadataRecord.SettingsChanged r ->
                "broker settings of " + r.scope() + ": "
                        + (r.settings().getSettingsCount() == 0
                                ? "none"
                                : r.settings().getSettingsList().stream()
                                        .map(one -> one.getKey() + "=" + one.getValue() + " (" + one.getAuthor() + ")")
                                        .collect(Collectors.joining(", ")));
            case MetadataRecord.AdmissionsBegan _ -> "the hosts of replicas are recorded from now on";
            case MetadataRecord.AdmissionChanged r ->
                (r.admission().openUntilWallMs() == 0 ? "closed to unknown hosts" : "open for its first hour")
                        + (r.admission().hosts().isEmpty()
                                ? ""
                                : ", admitted: "
                                        + String.join(
                                                ", ", r.admission().hosts().keySet()));
            case MetadataRecord.ReplicaBound r ->
                "replica " + r.id() + " connects from "
                        + String.join(", ", r.binding().hosts());
            case MetadataRecord.CauseNoted r ->
                "cause: " + r.cause().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            case MetadataRecord.ReplicasRemoved r ->
                Plural.form(r.ids().size(), "replica ", "replicas ") + text(r.ids()) + " removed";
            case MetadataRecord.GroupRemoved _ -> "group removed";
            case MetadataRecord.MasterLeaseChanged r -> "leases last " + r.leaseMs() + " ms";
        };
    }

    private static String text(Collection<BrokerId> ids) {
        return ids.stream().map(BrokerId::toString).collect(Collectors.joining(",", "[", "]"));
    }

    private static String text(SyncStateSet set) {
        return text(set.members()) + " at epoch " + set.epoch();
    }

    private static String text(Optional<ElectionPause> pause) {
        return pause.map(one -> "paused until " + Instant.ofEpochMilli(one.untilWallMs()))
                .orElse("resumed");
    }
}
