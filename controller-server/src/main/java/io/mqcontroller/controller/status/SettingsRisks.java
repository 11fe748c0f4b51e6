package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.controller.state.SettingsState;
import io.mqcontroller.controller.status.GroupInputs.OfReplica;
import io.mqcontroller.proto.controller.RejectedSetting;
import io.mqcontroller.proto.controller.ReplicaSettings;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.shared.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the replicas of a group on which a central setting is not effective. */
@NullMarked
final class SettingsRisks {
    /** For each replica; its status lists all. */
    private static final int MAX_REJECTIONS = 5;

    private SettingsRisks() {}

    static List<Risk> of(List<OfReplica> replicas) {
        return Stream.of(
                        each(
                                replicas,
                                settings -> settings.getRejectedList().stream().limit(MAX_REJECTIONS),
                                SettingsRisks::rejected),
                        each(replicas, settings -> in(settings, SettingsState.UNRECORDED), (_, ids) -> unrecorded(ids)),
                        each(
                                replicas,
                                settings -> Stream.of(settings.getPendingRestartList())
                                        .filter(keys -> !keys.isEmpty()),
                                SettingsRisks::pending),
                        each(
                                replicas,
                                settings -> in(settings, SettingsState.NOT_COVERED),
                                (_, ids) -> notCovered(ids)))
                .flatMap(List::stream)
                .toList();
    }

    private static Stream<SettingsState> in(ReplicaSettings settings, SettingsState state) {
        return Stream.of(state).filter(_ -> settings.getState().equals(state.name()));
    }

    /** One risk for each finding, with the ids of the replicas that have it. */
    private static <T> List<Risk> each(
            List<OfReplica> replicas,
            Function<ReplicaSettings, Stream<T>> findings,
            BiFunction<T, List<String>, Risk> risk) {
        Map<T, List<String>> ids = new LinkedHashMap<>();
        for (OfReplica replica : replicas) {
            replica.settings().stream()
                    .flatMap(findings)
                    .forEach(finding -> ids.computeIfAbsent(finding, _ -> new ArrayList<>())
                            .add(replica.id().toString()));
        }
        return ids.entrySet().stream()
                .map(entry -> risk.apply(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static Risk rejected(RejectedSetting setting, List<String> ids) {
        return RiskRules.risk(
                RiskKind.SETTING_REJECTED,
                "the central setting " + setting.getKey() + " is rejected by " + named(ids) + ": "
                        + setting.getReason(),
                "correct it with mqctl config set, or remove it with mqctl config unset",
                "ids",
                String.join(", ", ids),
                "key",
                setting.getKey(),
                "reason",
                setting.getReason());
    }

    private static Risk unrecorded(List<String> ids) {
        return RiskRules.risk(
                RiskKind.SETTINGS_UNRECORDED,
                "the controllers have lost central settings that are still effective on " + named(ids),
                "list them with mqbroker -p on that broker, and set them again in one mqctl config set",
                "ids",
                String.join(", ", ids));
    }

    private static Risk pending(List<String> keys, List<String> ids) {
        return RiskRules.risk(
                RiskKind.RESTART_PENDING,
                "the change of " + String.join(", ", keys) + " waits for a restart of " + named(ids),
                "mqctl roll --pending-restart restarts only such replicas",
                "ids",
                String.join(", ", ids),
                "keys",
                String.join(", ", keys));
    }

    private static Risk notCovered(List<String> ids) {
        return RiskRules.risk(
                RiskKind.SETTINGS_NOT_COVERED,
                "central settings do not reach " + named(ids) + ", because they need the agent of 0.8.0 or later",
                "write the same values into that broker.conf, or run the broker with the current agent",
                "ids",
                String.join(", ", ids));
    }

    private static String named(List<String> ids) {
        return Plural.form(ids.size(), "replica ", "replicas ") + String.join(", ", ids);
    }
}
