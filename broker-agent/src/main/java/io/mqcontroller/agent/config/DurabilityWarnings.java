package io.mqcontroller.agent.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds misspelt keys and values that decide whether messages survive a failure. RocketMQ ignores both silently. */
final class DurabilityWarnings {
    private static final List<String> KEYS = List.of(
            "allAckInSyncStateSet",
            "flushDiskType",
            "minInSyncReplicas",
            "inSyncReplicas",
            "cleanFileForciblyEnable",
            "fileReservedTime");

    private DurabilityWarnings() {}

    /**
     * @param conf after {@link TypedValues#settle}, so that only the ignored values are left to report
     * @param known all keys that have a meaning
     * @param parts RocketMQ's configuration, with its defaults
     */
    static List<String> of(Properties conf, Set<String> known, List<Object> parts) {
        Properties values = new Properties();
        List<String> warnings = new ArrayList<>();
        for (String given : new TreeSet<>(conf.stringPropertyNames())) {
            if (KEYS.contains(given)) {
                values.setProperty(given, conf.getProperty(given));
            } else if (!known.contains(given)) {
                KEYS.stream()
                        .filter(key -> distance(given, key) <= Math.max(2, key.length() / 6))
                        .min(Comparator.comparingInt(key -> distance(given, key)))
                        .ifPresent(
                                key -> warnings.add(given + " is not a key and is ignored; did you mean " + key + "?"));
            }
        }
        warnings.addAll(TypedValues.settle(values, parts));
        return List.copyOf(warnings);
    }

    private static int distance(String given, String key) {
        return LevenshteinDistance.getDefaultInstance()
                .apply(given.toLowerCase(Locale.ROOT).replaceAll("[-_.]", ""), key.toLowerCase(Locale.ROOT));
    }
}
