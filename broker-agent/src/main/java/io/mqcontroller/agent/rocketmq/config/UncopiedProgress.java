package io.mqcontroller.agent.rocketmq.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.rocketmq.common.MixAll;

/** Warns of features that keep their progress in a RocksDB of their own, which no slave gets. */
final class UncopiedProgress {
    /** By their keys, for older releases have no getters for them. */
    private static final List<Map.Entry<String, String>> FEATURES = List.of(
            Map.entry("timerRocksDBEnable", "timed messages"),
            Map.entry("transRocksDBEnable", "open transactions"),
            Map.entry("popConsumerKVServiceEnable", "popped messages"));

    private UncopiedProgress() {}

    /**
     * A line for each such feature that is on.
     *
     * @param parts RocketMQ's configuration, with the file's values
     */
    static List<String> warnings(List<Object> parts) {
        Properties inForce = new Properties();
        parts.forEach(part -> inForce.putAll(MixAll.object2Properties(part)));
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, String> feature : FEATURES) {
            if (Boolean.parseBoolean(inForce.getProperty(feature.getKey()))) {
                warnings.add(feature.getKey() + "=true keeps the progress of " + feature.getValue()
                        + " where it is not replicated, so a failover may lose or repeat them. Set it to false");
            }
        }
        if (Boolean.parseBoolean(inForce.getProperty("rocksdbCQDoubleWriteEnable"))) {
            warnings.add(
                    "rocksdbCQDoubleWriteEnable=true writes queues twice, and the agent does not keep both copies equal to the"
                            + " master's: a failover may hide messages from consumers. Set it to false when the migration is complete");
        }
        return warnings;
    }
}
