package io.mqcontroller.shared.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Collects settings as they are declared, so that no list of them can be incomplete. For the initializer of one class. */
@NullMarked
public final class SettingTable {

    private final List<Setting<?>> settings = new ArrayList<>();

    public <T> Setting<T> add(
            String name,
            ValueType<T> type,
            String defaultText,
            Setting.Scope scope,
            String doc,
            Setting.Trait... traits) {
        Optional<T> defaultValue = defaultText.isEmpty() ? Optional.empty() : Optional.of(type.parse(defaultText));
        Setting<T> setting = new Setting<>(name, type, defaultText, defaultValue, scope, doc, Set.of(traits));
        settings.add(setting);
        return setting;
    }

    /** In the order of their declaration. */
    public List<Setting<?>> all() {
        return List.copyOf(settings);
    }
}
