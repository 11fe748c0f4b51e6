package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.config.Placeholders;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.config.Spelling;
import io.mqcontroller.shared.config.ValueType;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Checks a central broker setting. The controller does that before it stores one, and each agent again before it applies one. */
@NullMarked
public final class CentralKeys {
    public static final int MAX_VALUE_LENGTH = 1_024;

    private static final Pattern KEY = Pattern.compile("[\\w.-]{1,100}");

    /** These can hide or forge a line in a file, a log or a terminal. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private CentralKeys() {}

    /**
     * Returns the value as the broker spells it.
     *
     * @throws IllegalArgumentException with a sentence that names the key, what is wrong, and the remedy. It never shows a secret.
     */
    public static String require(String key, String value) {
        ValueType<String> type = requireKey(key);
        String text = value.strip();
        try {
            errorInText(key, text).ifPresent(error -> {
                throw new IllegalArgumentException(error);
            });
            return type.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(key + " " + e.getMessage(), e);
        }
    }

    /**
     * Returns the type of a key's values.
     *
     * @throws IllegalArgumentException if the key cannot be a central setting
     */
    public static ValueType<String> requireKey(String key) {
        KeyTable.Entry entry = KeyTable.find(key).orElseThrow(() -> new IllegalArgumentException(unknown(key)));
        String remedy = "edit each broker.conf, and restart the brokers";
        return entry.type()
                .orElseThrow(() -> new IllegalArgumentException(key + " cannot be a central setting, because "
                        + entry.keyClass()
                                .rejection(remedy)
                                .orElse(
                                        "it belongs to one replica, to its connection to the controllers, or to a secret; "
                                                + remedy)));
    }

    public static boolean isCentral(String key) {
        return KeyTable.find(key).flatMap(KeyTable.Entry::type).isPresent();
    }

    private static String unknown(String key) {
        if (!KEY.matcher(key).matches()) {
            return "a key must have 1 to 100 letters and digits";
        }
        return key + " is not a key of a broker; "
                + Spelling.similar(key, KeyTable.keys())
                        .map(known -> "did you mean " + known + "?")
                        .orElse("\"mqbroker -p\" lists the keys");
    }

    private static Optional<String> errorInText(String key, String text) {
        if (text.isEmpty()) {
            return Optional.of("has no value; \"mqctl config unset\" removes a setting");
        } else if (text.length() > MAX_VALUE_LENGTH) {
            return Optional.of("has more than " + MAX_VALUE_LENGTH + " characters");
        } else if (INVISIBLE.matcher(text).find()) {
            return Optional.of("has a control character in its value; remove it");
        } else if (Secrets.isSecret(key, text)) {
            return Optional.of("seems to hold a secret, which the controllers do not store; set it in broker.conf");
        }
        return Placeholders.error(key, text);
    }
}
