package io.mqcontroller.agent.core;

import io.mqcontroller.shared.config.ValueType;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the value of {@code producerTimeoutMillis}: how long producers wait for a send. A request does not carry that time.
 *
 * @param ofOthers for the groups that are not named
 */
@NullMarked
public record ProducerTimeouts(Map<String, Long> byGroup, OptionalLong ofOthers) {
    public static final ProducerTimeouts NONE = new ProducerTimeouts(Map.of(), OptionalLong.empty());

    private static final ValueType<Long> TIMEOUT = ValueType.number(1_000, 600_000, "ms");
    private static final Pattern ENTRY = Pattern.compile("(?:([%|\\w-]+)\\s*:\\s*)?(\\d+)");

    public static final ValueType<ProducerTimeouts> TYPE =
            new ValueType<>(TIMEOUT.range() + ", or group:ms, separated by semicolons", ProducerTimeouts::parse);

    private static ProducerTimeouts parse(String text) {
        Map<String, Long> byGroup = new TreeMap<>();
        for (String part : text.split(";", 0)) {
            Matcher entry = ENTRY.matcher(part.strip());
            if (!entry.matches()) {
                throw new IllegalArgumentException("must be timeouts such as 15000;orders:3000");
            }
            if (byGroup.put(Objects.requireNonNullElse(entry.group(1), ""), TIMEOUT.parse(entry.group(2))) != null) {
                throw new IllegalArgumentException(
                        "must have one timeout for each group, and at most one without a group");
            }
        }
        Long ofOthers = byGroup.remove("");
        return new ProducerTimeouts(byGroup, ofOthers == null ? OptionalLong.empty() : OptionalLong.of(ofOthers));
    }

    /** @param onlyIfNamed whether the producer has its own settings, which the value for all others does not describe */
    public OptionalLong of(String group, boolean onlyIfNamed) {
        Long named = byGroup.get(group);
        if (named != null) {
            return OptionalLong.of(named);
        }
        return onlyIfNamed ? OptionalLong.empty() : ofOthers;
    }
}
