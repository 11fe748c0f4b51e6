package io.mqcontroller.agent.config;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;

/** Finds the features that keep state where no slave gets it. */
final class UncopiedProgress {
    /** With what follows from each. By their keys, because older releases have no getters for them. */
    private static final List<Map.Entry<String, String>> FEATURES = List.of(
            Map.entry("timerRocksDBEnable", keepsProgressOf("timed messages")),
            Map.entry("transRocksDBEnable", keepsProgressOf("open transactions")),
            Map.entry("popConsumerKVServiceEnable", keepsProgressOf("popped messages")),
            Map.entry(
                    "rocksdbCQDoubleWriteEnable",
                    "writes queues twice, and the agent does not keep both copies equal to the master's: a failover"
                            + " may hide messages from consumers. Set it to false when the migration is complete"));

    private UncopiedProgress() {}

    /** The recommended file sets all of them, also for releases that lack some. */
    static List<String> allKeys() {
        return FEATURES.stream().map(Map.Entry::getKey).toList();
    }

    private static String keepsProgressOf(String what) {
        return "keeps the progress of " + what
                + " where it is not replicated, so a failover may lose or repeat them. Set it to false";
    }

    /**
     * The keys of such features that are on.
     *
     * @param parts RocketMQ's configuration, with the file's values
     */
    static List<String> keys(List<Object> parts) {
        return enabled(parts).map(Map.Entry::getKey).toList();
    }

    /** A line for each of the {@link #keys}. */
    static List<String> warnings(List<Object> parts) {
        return enabled(parts)
                .map(feature -> feature.getKey() + "=true " + feature.getValue())
                .toList();
    }

    private static Stream<Map.Entry<String, String>> enabled(List<Object> parts) {
        Properties effective = new Properties();
        parts.forEach(part -> effective.putAll(MixAll.object2Properties(part)));
        return FEATURES.stream().filter(feature -> Boolean.parseBoolean(effective.getProperty(feature.getKey())));
    }
}
