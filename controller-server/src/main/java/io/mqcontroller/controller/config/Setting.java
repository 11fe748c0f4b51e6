package io.mqcontroller.controller.config;

import io.mqcontroller.proto.config.Secrets;
import java.util.Objects;

/**
 * Definition of a configuration key.
 *
 * @param name as in the file
 * @param type how its text is read
 * @param defaultText value if the key is not set; empty if it must be set, or if {@code doc} says what it follows from
 * @param required whether it must be set
 * @param changeable whether it may change while the daemon runs
 * @param secret whether its value is shown nowhere
 * @param doc what it means and what follows from a change, for the documentation
 */
record Setting<T>(
        String name,
        ValueType<T> type,
        String defaultText,
        boolean required,
        boolean changeable,
        boolean secret,
        String doc) {
    /** Stands for the value of a secret key wherever values are shown. */
    static final String NOT_SHOWN = Secrets.NOT_SHOWN;

    Setting {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(defaultText, "defaultText");
        if (required && !defaultText.isEmpty()) {
            throw new IllegalArgumentException(name + " is required, so its default would never hold");
        }
    }

    static <T> Setting<T> required(String name, ValueType<T> type, String doc) {
        return new Setting<>(name, type, "", true, false, false, doc);
    }

    static <T> Setting<T> fixed(String name, ValueType<T> type, String defaultText, String doc) {
        return new Setting<>(name, type, defaultText, false, false, false, doc);
    }

    static <T> Setting<T> changeable(String name, ValueType<T> type, String defaultText, String doc) {
        return new Setting<>(name, type, defaultText, false, true, false, doc);
    }

    static <T> Setting<T> secret(String name, ValueType<T> type, String doc) {
        return new Setting<>(name, type, "", false, false, true, doc);
    }

    /** The value as it may be shown. */
    String shown(String text) {
        return (secret && !text.isEmpty()) || Secrets.isAssignedIn(text) ? NOT_SHOWN : text;
    }
}
