package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Survival;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.json.DurabilityView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders the durability settings of a group, and the leader's verdicts on which failures its messages survive. */
public final class DurabilityReports {
    private DurabilityReports() {}

    static void addTo(Report report, GroupStatus group) {
        Map<String, List<String>> bySettings = new LinkedHashMap<>();
        group.getReplicasList().stream()
                .filter(ReplicaStatus::hasDurability)
                .forEach(replica -> bySettings
                        .computeIfAbsent(text(replica.getDurability()), text -> new ArrayList<>())
                        .add(Long.toString(replica.getBrokerId())));
        bySettings.forEach((text, ids) ->
                report.line(Plural.form(ids.size(), "replica ", "replicas ") + String.join(",", ids) + ": " + text));
        warnings(group).forEach(warning -> report.line(warning, Tone.BAD));
        for (Survival survival : group.getSurvivesList()) {
            report.line(
                    "survives " + verdict(survival)
                            + (survival.getText().isEmpty() ? "" : " (" + survival.getText() + ")")
                            + (survival.getSettingsCount() == 0 ? "" : "; " + advice(survival.getSettingsList())),
                    survives(survival) ? Tone.GOOD : Tone.WARNING);
        }
    }

    /** @param settings each as {@code key = value} */
    public static String advice(List<String> settings) {
        return settings.stream()
                // A running broker cannot change how it flushes.
                .map(setting ->
                        setting.startsWith("flushDiskType ") ? setting + " (in broker.conf, then mqctl roll)" : setting)
                .collect(Collectors.joining(", ", "set ", ""));
    }

    public static boolean survives(Survival survival) {
        return survival.getVerdict().equals("YES");
    }

    /** For example "a power cut: no". */
    public static String verdict(Survival survival) {
        return "a " + lower(survival.getFailure()).replace('_', ' ') + ": " + lower(survival.getVerdict());
    }

    /** The misspelt keys and values in the brokers' files. */
    public static List<String> warnings(GroupStatus group) {
        return group.getReplicasList().stream()
                .flatMap(replica -> replica.getDurability().getWarningsList().stream()
                        .map(warning -> "replica " + replica.getBrokerId() + ": "
                                + Cell.text(warning).shown()))
                .toList();
    }

    private static String text(DurabilitySettings settings) {
        return "allAckInSyncStateSet=" + settings.getAllAck()
                + (settings.getAllAck() ? "" : ", inSyncReplicas=" + settings.getInSyncReplicas())
                + ", minInSyncReplicas=" + settings.getMinInSyncReplicas() + ", flushDiskType="
                + DurabilityView.flushDiskType(settings);
    }

    private static String lower(String code) {
        return code.toLowerCase(Locale.ROOT);
    }
}
