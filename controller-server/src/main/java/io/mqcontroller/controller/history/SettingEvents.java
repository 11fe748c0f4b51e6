package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Derives one event for each central setting that a Raft entry has set or removed. */
@NullMarked
final class SettingEvents {
    private SettingEvents() {}

    static void write(EntryEvents entry) {
        BrokerSettings state = entry.effect.before().settings();
        for (MetadataRecord record : entry.effect.records()) {
            if (record instanceof MetadataRecord.SettingsChanged changed) {
                write(entry, changed, BrokerSettings.byKey(state.own(changed.scope())));
                state = state.with(changed.scope(), changed.settings());
            }
        }
    }

    private static void write(
            EntryEvents entry, MetadataRecord.SettingsChanged record, SortedMap<String, CentralSetting> before) {
        SortedMap<String, CentralSetting> after = BrokerSettings.byKey(record.settings());
        SortedSet<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        SettingsScope scope = record.scope();
        for (String key : keys) {
            String old = before.getOrDefault(key, CentralSetting.getDefaultInstance())
                    .getValue();
            String now =
                    after.getOrDefault(key, CentralSetting.getDefaultInstance()).getValue();
            Event.Builder event = EventCause.OPERATOR
                    .event(EventKind.BROKER_SETTING_CHANGED)
                    .setKey(key)
                    .setValueBefore(old)
                    .setValue(now)
                    .setWhat(describe(scope, key, old, now))
                    .putValues("cluster", scope.cluster());
            scope.group().ifPresent(group -> entry.inGroup(event, group));
            entry.add(event, entry.nextOrdinal(), record);
        }
    }

    /** An empty value stands for none. */
    static String describe(SettingsScope scope, String key, String old, String now) {
        String setting = key + (scope.isCluster() ? " of " + scope : "");
        if (old.isEmpty() || old.equals(now)) {
            return setting + " was set to " + now;
        }
        return now.isEmpty() ? setting + " was unset; it was " + old : setting + " changed from " + old + " to " + now;
    }
}
