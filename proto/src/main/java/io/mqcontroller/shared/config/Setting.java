package io.mqcontroller.shared.config;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Defines a configuration key of the controller or the agent. Everything about a key follows from this: its parsing, its row in the
 * manual, and the comparison between members.
 *
 * @param defaultText empty if the key is required, or if {@code doc} says what its value follows from
 * @param doc what it means, in Markdown
 */
@NullMarked
public record Setting<T>(
        String name,
        ValueType<T> type,
        String defaultText,
        Optional<T> defaultValue,
        Scope scope,
        String doc,
        Set<Trait> traits) {

    /** Says whether all controllers, or all replicas of a group, must have the same value. */
    public enum Scope {
        LOCAL,
        SAME_ON_ALL
    }

    /** Marks a key that needs special treatment. */
    public enum Trait {
        REQUIRED,
        /** It may change while the process runs. */
        CHANGEABLE,
        /** Its value is shown nowhere. */
        SECRET
    }

    public boolean required() {
        return traits.contains(Trait.REQUIRED);
    }

    public boolean changeable() {
        return traits.contains(Trait.CHANGEABLE);
    }

    public boolean secret() {
        return traits.contains(Trait.SECRET);
    }

    /** The value as it may be shown. */
    public String shown(String text) {
        return (secret() && !text.isEmpty()) || Secrets.isAssignedIn(text) ? Secrets.NOT_SHOWN : text;
    }
}
