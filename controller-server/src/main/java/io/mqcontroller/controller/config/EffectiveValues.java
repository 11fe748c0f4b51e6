package io.mqcontroller.controller.config;

import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingValues;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Values in force, as text, with their origins. Immutable; every text is valid. */
final class EffectiveValues {
    /** @param origin for logs and operators: {@code default}, {@code file conf/controller.conf}, … */
    record Value(String text, String origin) {}

    /** Origin of values that nobody has set. */
    static final String DEFAULT = "default";

    private final SortedMap<String, Value> values;

    EffectiveValues(SortedMap<String, Value> values) {
        this.values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** The value, or empty if the key is not set. */
    <T> Optional<T> find(Setting<T> setting) {
        return Optional.ofNullable(values.get(setting.name()))
                .map(value -> setting.type().parse(value.text()));
    }

    /** The value of a key that is always set. */
    <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow(() -> new IllegalStateException(setting.name() + " has no value"));
    }

    SettingValues parsed() {
        SettingValues parsed = SettingValues.DEFAULTS;
        for (Setting<?> setting : Settings.ALL) {
            // The values include the defaults, of which some are derived from other keys.
            boolean given = values.containsKey(setting.name())
                    && !(isDefault(setting) && find(setting).equals(setting.defaultValue()));
            parsed = given ? parsed.withText(setting, text(setting.name())) : parsed;
        }
        return parsed;
    }

    /** The text of a key with its origin; of one that is not set an empty text. */
    Value value(Setting<?> setting) {
        return values.getOrDefault(setting.name(), new Value("", DEFAULT));
    }

    /** Whether nobody has set the key. */
    boolean isDefault(Setting<?> setting) {
        return value(setting).origin().equals(DEFAULT);
    }

    /** The text of a key, or an empty text if it is not set. */
    String text(String name) {
        Value value = values.get(name);
        return value == null ? "" : value.text();
    }

    EffectiveValues with(String name, Value value) {
        SortedMap<String, Value> changed = new TreeMap<>(values);
        changed.put(name, value);
        return new EffectiveValues(changed);
    }

    /** All values by key, those of secret keys as {@link Secrets#NOT_SHOWN}. */
    SortedMap<String, String> shown() {
        SortedMap<String, String> shown = new TreeMap<>();
        values.forEach((name, value) -> shown.put(
                name, Settings.named(name).map(key -> key.shown(value.text())).orElse(value.text())));
        return shown;
    }

    /** {@code key=value} lines, sorted by key. Secrets are left out as remarks, for the text may be used as a file. */
    String asProperties() {
        StringBuilder text = new StringBuilder();
        shown().forEach((name, value) -> text.append(line(name, value)).append('\n'));
        return text.toString();
    }

    private String line(String name, String shown) {
        // Written into a file, this default would let a former slave become the first master.
        boolean staysUnset =
                name.equals(Settings.FIRST_ELECTION_WAIT_MS.name()) && isDefault(Settings.FIRST_ELECTION_WAIT_MS);
        return (shown.equals(Secrets.NOT_SHOWN) || staysUnset ? "# " : "") + name + "=" + shown;
    }

    /** The same, with each value's origin as a comment behind its line. */
    String explained() {
        SortedMap<String, String> shown = shown();
        int width = shown.entrySet().stream()
                .mapToInt(e -> line(e.getKey(), e.getValue()).length())
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        shown.forEach((name, value) -> text.append(String.format(
                "%-" + Math.min(width, 72) + "s  # %s%n",
                line(name, value),
                values.get(name).origin())));
        return text.toString();
    }
}
