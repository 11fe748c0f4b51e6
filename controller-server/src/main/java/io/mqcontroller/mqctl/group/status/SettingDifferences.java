package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.broker.ClientSettings;
import io.mqcontroller.shared.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds the {@link ClientSettings} in which the replicas of a group differ, so that a change of the master would change them. */
@NullMarked
public final class SettingDifferences {

    public static final String REMEDY =
            "set the same value on each replica; \"mqadmin updateBrokerConfig -c\" reaches only masters, and -b any broker";

    private SettingDifferences() {}

    /** By key, a sentence with its values. Only running replicas with the agent report theirs. */
    public static SortedMap<String, String> in(GroupStatus group) {
        Map<String, Map<String, List<String>>> idsByValueByKey = new TreeMap<>();
        for (ReplicaStatus replica : group.getReplicasList()) {
            if (replica.getDurability().getClientSettingsCount() > 0 && !replica.getLearner()) {
                ClientSettings settings =
                        new ClientSettings(replica.getDurability().getClientSettingsMap());
                ClientSettings.keys()
                        .forEach(key -> idsByValueByKey
                                .computeIfAbsent(key, first -> new LinkedHashMap<>())
                                .computeIfAbsent(settings.get(key), first -> new ArrayList<>())
                                .add(Long.toString(replica.getBrokerId())));
            }
        }
        SortedMap<String, String> differences = new TreeMap<>();
        idsByValueByKey.forEach((key, idsByValue) -> {
            // Releases differ during an upgrade.
            idsByValue.remove(ClientSettings.UNSUPPORTED);
            if (idsByValue.size() > 1) {
                differences.put(key, sentence(key, idsByValue));
            }
        });
        return differences;
    }

    private static String sentence(String key, Map<String, List<String>> idsByValue) {
        return idsByValue.entrySet().stream()
                .map(value -> "\"" + Cell.text(value.getKey()).shown() + "\" on "
                        + Plural.form(value.getValue().size(), "replica ", "replicas ")
                        + String.join(",", value.getValue()))
                .collect(Collectors.joining(", and ", key + " is ", ""));
    }
}
