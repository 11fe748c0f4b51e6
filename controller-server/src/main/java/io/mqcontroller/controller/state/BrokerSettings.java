package io.mqcontroller.controller.state;

import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Holds the central settings of all broker clusters and groups, which need not be registered.
 *
 * @param scopes each with its own settings. A scope stays when its last setting is removed, because its revision tells an agent that
 *     was down of the removal.
 */
@NullMarked
public record BrokerSettings(PSortedMap<SettingsScope, CentralSettings> scopes) {
    public static final BrokerSettings NONE = new BrokerSettings(TreePMap.empty());

    public BrokerSettings with(SettingsScope scope, CentralSettings settings) {
        return new BrokerSettings(scopes.plus(scope, settings));
    }

    public CentralSettings own(SettingsScope scope) {
        return Objects.requireNonNullElse(scopes.get(scope), CentralSettings.getDefaultInstance());
    }

    /** The scope's own value, or else its cluster's. */
    public Optional<CentralSetting> effective(SettingsScope scope, String key) {
        return find(own(scope), key).or(() -> find(own(SettingsScope.ofCluster(scope.cluster())), key));
    }

    public static Optional<CentralSetting> find(CentralSettings settings, String key) {
        return settings.getSettingsList().stream()
                .filter(setting -> setting.getKey().equals(key))
                .findFirst();
    }

    /** Returns a new map, which the caller may change. */
    public static SortedMap<String, CentralSetting> byKey(CentralSettings settings) {
        SortedMap<String, CentralSetting> byKey = new TreeMap<>();
        settings.getSettingsList().forEach(setting -> byKey.put(setting.getKey(), setting));
        return byKey;
    }

    /** That of the last change which concerns the group; 0 if there was none. Each heartbeat asks for it. */
    public long revisionOf(GroupKey group) {
        return scopes.isEmpty()
                ? 0
                : Math.max(
                        own(SettingsScope.ofCluster(group.cluster())).getRevision(),
                        own(SettingsScope.of(group)).getRevision());
    }

    public boolean hasAnyFor(GroupKey group) {
        return own(SettingsScope.ofCluster(group.cluster())).getSettingsCount() > 0
                || own(SettingsScope.of(group)).getSettingsCount() > 0;
    }

    /** All that applies to the group, unless its agent holds this revision or a later one. */
    public Optional<CentralSettings> newerThan(long held, GroupKey group) {
        long revision = revisionOf(group);
        if (revision <= held) {
            return Optional.empty();
        }
        SortedMap<String, CentralSetting> merged = byKey(own(SettingsScope.ofCluster(group.cluster())));
        merged.putAll(byKey(own(SettingsScope.of(group))));
        return Optional.of(CentralSettings.newBuilder()
                .setRevision(revision)
                .addAllSettings(merged.values())
                .build());
    }

    /** A revision above all others, also if the clock was set back. */
    public long nextRevision(long wallMs) {
        long newest = scopes.values().stream()
                .mapToLong(CentralSettings::getRevision)
                .max()
                .orElse(0);
        return Math.max(wallMs, newest + 1);
    }
}
