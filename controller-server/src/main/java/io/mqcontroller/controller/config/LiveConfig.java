package io.mqcontroller.controller.config;

import io.mqcontroller.controller.api.ConfigurationAccess;
import io.mqcontroller.controller.config.EffectiveValues.Value;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.config.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * Configuration values that may change while the daemon runs, and the text of all others. Readers may be on any thread
 * and never wait; changes are made one after the other, and are durable before they take effect.
 */
public final class LiveConfig implements ConfigurationAccess {
    private final ChangesFile file;
    private volatile EffectiveValues values;
    private volatile Consumer<Changed> listener = changed -> {};

    LiveConfig(EffectiveValues values, ChangesFile file) {
        this.values = values;
        this.file = file;
    }

    /** Whether a replica outside the SyncStateSet may be elected. */
    public boolean enableElectUncleanMaster() {
        return values.get(Settings.UNCLEAN);
    }

    /** Whether to notify brokers of new roles. */
    public boolean notifyBrokerRoleChanged() {
        return values.get(Settings.NOTIFY);
    }

    public List<String> groupsWithOneReplica() {
        return values.find(Settings.ONE_REPLICA).orElse(List.of());
    }

    public SortedMap<String, String> controllerZones() {
        return values.find(Settings.ZONES).orElse(Collections.emptySortedMap());
    }

    public HostList trustedHosts() {
        return values.find(Settings.TRUSTED_HOSTS).orElse(HostList.EMPTY);
    }

    /** Has {@code listener} called after each change, on the thread that made it; called once, before any change. */
    public void whenChanged(Consumer<Changed> listener) {
        this.listener = listener;
    }

    /**
     * A change of the configuration.
     *
     * @param values by key; only changed ones
     * @param by address of the client that asked
     */
    public record Changed(SortedMap<String, Values> values, String by) {
        /** The values in force, without secrets. */
        public record Values(String before, String after) {}
    }

    @Override
    public String effectiveProperties() {
        return values.asProperties();
    }

    /** The keys by which a leader decides: all controllers should have the same values. */
    public static List<String> decisiveKeys() {
        return Settings.ALL.stream()
                .filter(setting -> setting.scope() == Setting.Scope.SAME_ON_ALL)
                .map(Setting::name)
                .toList();
    }

    /** Fingerprint of the values by which a leader decides; it differs between controllers that would decide differently. */
    public long decisiveValuesChecksum() {
        EffectiveValues now = values;
        CRC32 checksum = new CRC32();
        for (String key : decisiveKeys()) {
            checksum.update((key + "=" + now.text(key) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        return checksum.getValue();
    }

    /** The same, with each value's origin. */
    public String explained() {
        return values.explained();
    }

    /** Reason for which a change was refused. */
    public record Refused(Reason reason, String message) {
        /** Kind of mistake. */
        public enum Reason {
            /** A key does not exist. */
            UNKNOWN_KEY,
            /** A key can't be changed at run time, or is in {@code configBlackList}. */
            NOT_CHANGEABLE,
            /** A value is out of its range. */
            BAD_VALUE,
            /** The change could not be made durable. */
            NOT_STORED
        }
    }

    @Override
    public Optional<String> update(Map<String, String> changes, String by) {
        return change(changes, by).map(Refused::message);
    }

    /**
     * Makes all of these changes, or none. Blocks for a synced write, so not for an event loop.
     *
     * @param by address of the client that asks
     * @return empty if the changes are in force now, and after a restart
     */
    public synchronized Optional<Refused> change(Map<String, String> changes, String by) {
        SortedMap<String, String> accepted = new TreeMap<>();
        for (Map.Entry<String, String> change : new TreeMap<>(changes).entrySet()) {
            Optional<Refused> refused = check(change.getKey(), change.getValue().strip(), accepted);
            if (refused.isPresent()) {
                return refused;
            }
        }
        return accepted.isEmpty() ? Optional.empty() : store(accepted, by);
    }

    /** The value of a key that is in force, without secrets; empty if there is no such key. */
    public Optional<String> text(String name) {
        return Settings.named(name).map(setting -> setting.shown(values.text(setting.name())));
    }

    /** All values by key, without secrets. */
    public SortedMap<String, String> shown() {
        return values.shown();
    }

    /** Why this change would not be made; empty if it would. */
    public Optional<Refused> wouldRefuse(String name, String value) {
        return check(name, value.strip(), new TreeMap<>());
    }

    private Optional<Refused> check(String name, String text, SortedMap<String, String> accepted) {
        Optional<Setting<?>> known = Settings.named(name);
        if (known.isEmpty()) {
            return refused(
                    Refused.Reason.UNKNOWN_KEY,
                    RocketMqKeys.contains(name)
                            ? name + " is not used by this controller" + RocketMqKeys.advice(name)
                            : name + " is not a key; did you mean " + Settings.nearest(name) + "?");
        }
        Setting<?> setting = known.get();
        if (text.equals(values.text(setting.name()))) {
            return Optional.empty();
        }
        if (!setting.changeable()
                || values.find(Settings.BLACK_LIST).orElse(List.of()).contains(setting.name())) {
            return refused(
                    Refused.Reason.NOT_CHANGEABLE,
                    setting.name() + " cannot be changed at run time; changeable keys: " + changeableNames());
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            // A line break would add a key to the file of changes.
            return refused(
                    Refused.Reason.BAD_VALUE, "the value of " + setting.name() + " has a control character; remove it");
        }
        try {
            setting.type().parse(text);
        } catch (IllegalArgumentException e) {
            return refused(
                    Refused.Reason.BAD_VALUE, setting.name() + "=" + setting.shown(text) + ": " + e.getMessage());
        }
        accepted.put(setting.name(), text);
        return Optional.empty();
    }

    private Optional<Refused> store(SortedMap<String, String> accepted, String by) {
        try {
            SortedMap<String, String> all = file.read();
            all.putAll(accepted);
            file.write(all);
        } catch (IOException e) {
            return refused(
                    Refused.Reason.NOT_STORED, file.path() + " could not be written, so nothing was changed: " + e);
        }
        EffectiveValues changed = values;
        SortedMap<String, Changed.Values> told = new TreeMap<>();
        for (Map.Entry<String, String> change : accepted.entrySet()) {
            String key = change.getKey();
            told.put(key, new Changed.Values(shown(key, values.text(key)), shown(key, change.getValue())));
            changed = changed.with(key, new Value(change.getValue(), file.origin()));
        }
        values = changed;
        listener.accept(new Changed(told, by));
        return Optional.empty();
    }

    /** The value as logs and the history show it. */
    public static String shown(String key, String value) {
        return Settings.named(key).map(setting -> setting.shown(value)).orElseGet(() -> Secrets.shownValue(key, value));
    }

    private String changeableNames() {
        List<String> blocked = values.find(Settings.BLACK_LIST).orElse(List.of());
        List<String> names = new ArrayList<>();
        for (Setting<?> setting : Settings.ALL) {
            if (setting.changeable() && !blocked.contains(setting.name())) {
                names.add(setting.name());
            }
        }
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    private static Optional<Refused> refused(Refused.Reason reason, String message) {
        return Optional.of(new Refused(reason, message));
    }
}
