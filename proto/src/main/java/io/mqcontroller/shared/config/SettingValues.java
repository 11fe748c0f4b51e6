package io.mqcontroller.shared.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Holds the parsed values of settings. A setting that was given no value has its default. Immutable. */
@NullMarked
public final class SettingValues {

    public static final SettingValues DEFAULTS = new SettingValues(Map.of());

    private final Map<String, Object> given;

    private SettingValues(Map<String, Object> given) {
        this.given = given;
    }

    public <T> SettingValues with(Setting<T> setting, T value) {
        Map<String, Object> changed = new HashMap<>(given);
        changed.put(setting.name(), value);
        return new SettingValues(changed);
    }

    /** @throws IllegalArgumentException see {@link ValueType#parse} */
    public <T> SettingValues withText(Setting<T> setting, String text) {
        return with(setting, setting.type().parse(text));
    }

    /** Empty if the setting has neither a value nor a default. */
    @SuppressWarnings("unchecked") // Only a value of the setting's type gets in.
    public <T> Optional<T> find(Setting<T> setting) {
        T value = (T) given.get(setting.name());
        return value == null ? setting.defaultValue() : Optional.of(value);
    }

    /** Whether the setting was given a value, even one that equals its default. */
    public boolean isGiven(Setting<?> setting) {
        return given.containsKey(setting.name());
    }

    /** For a setting that is required, or has a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow(() -> new IllegalStateException(setting.name() + " has no value"));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SettingValues values && given.equals(values.given);
    }

    @Override
    public int hashCode() {
        return given.hashCode();
    }
}
