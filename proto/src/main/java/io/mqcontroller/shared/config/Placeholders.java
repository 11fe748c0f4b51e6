package io.mqcontroller.shared.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds what a template or a manual has left in a configuration value, in place of the real text. */
@NullMarked
public final class Placeholders {
    /** The names of a JSON object are quoted, and the dollar sign of a nested class follows a letter, so neither matches. */
    private static final Pattern PLACEHOLDER = Pattern.compile(String.join(
            "|",
            "\\{\\{[^{}]*}}",
            "\\$\\{[^{}]*}",
            "\\$\\(\\w+\\)",
            "(?<![\\w$])\\$[A-Za-z_]\\w*",
            "\\{[\\p{L}_][\\p{L}\\w .-]*}",
            "<[\\p{L}_][\\p{L}\\w .-]*>"));

    private Placeholders() {}

    /**
     * What is wrong with the value, as words that follow the key's name; empty if it has no placeholder. A secret may have any characters.
     *
     * @param value after {@link ConfigFile#withHome}
     */
    public static Optional<String> error(String key, String value) {
        Matcher found = PLACEHOLDER.matcher(value);
        return !Secrets.isSecret(key, value) && found.find()
                ? Optional.of("has the unfilled placeholder " + found.group() + "; replace it with its value")
                : Optional.empty();
    }
}
