package io.mqcontroller.agent.compat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Names what a requirement of the agent serves, and thus what follows if a release of RocketMQ does not meet it. */
@NullMarked
public enum Feature {
    /** Everything that no other feature claims. No broker starts without it. */
    GUARANTEES("its guarantees", ""),
    LITE_TOPICS("Lite topics", "enableLmq=false", "compat/LiteSubscriptions", "metadata/locks/LiteSubscriptionTable"),
    COMPACTION("compacted topics", "enableCompaction=false", "compat/CompactionInternals", "queues/compaction/"),
    QUEUES_IN_ROCKSDB("consume queues in RocksDB", "storeType=default", "compat/DeletedQueueEnds"),
    BULK_WHEEL_FLUSH("its faster flush of the timer wheel", "", "compat/BulkFlushWheel"),
    FLUSH_ON_DEMAND("its cheaper syncs of the commit log", "", "replication/LogFlusher"),
    RESTING_SERVICES(
            "the rest of its idle services",
            "",
            "services/resting/",
            "compat/PollingInternals",
            "services/timer/LazyMetrics"),
    WARM_UP("its warm-up for a promotion", "", "boot/warmup/"),
    SHORTCUTS(
            "its shorter path for ordinary requests",
            "",
            "compat/OrdinarySends",
            "peers/authentication/PermittedRequests"),
    DIAGNOSTICS("its part of a support bundle", "", "health/diagnostics/", "config/ShareableSettings"),
    HANDSHAKE_THREADS("its separate threads for TLS handshakes", ""),
    TLS_ON_DEMAND("its faster start without certificates", ""),
    IDLE_METRICS_THREAD("its idle thread for transaction metrics", "", "compat/TransactionThreads$MetricsSaver");

    /** Runs whether or not compaction is enabled. */
    private static final String COMPACTION_ENTRY = CompatibilityCheck.AGENT + "queues/compaction/CompactedTopics";

    private final String text;
    private final String offSwitch;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> code;

    /** @param code the beginnings of the names of the classes that run only for this feature */
    Feature(String text, String offSwitch, String... code) {
        this.text = text;
        this.offSwitch = offSwitch;
        this.code = List.of(code);
    }

    static Feature ofClass(String type) {
        return Arrays.stream(values())
                .filter(feature -> !type.equals(COMPACTION_ENTRY)
                        && feature.code.stream().anyMatch(name -> type.startsWith(CompatibilityCheck.AGENT + name)))
                .findFirst()
                .orElse(GUARANTEES);
    }

    /** Whether the release in this process meets its requirements. */
    public boolean isAvailable() {
        return !CompatibilityCheck.running().lacks(this);
    }

    /** The same for a feature that skips code of RocketMQ, to which a release newer than the tested ones may have added. */
    public boolean isProven() {
        return isAvailable() && RocketMqRelease.running().compareTo(RocketMqRelease.NEWEST_TESTED) <= 0;
    }

    String text() {
        return text;
    }

    /** The setting with which a broker needs none of it. An optimisation has none, and is skipped. */
    Optional<String> offSwitch() {
        return Optional.of(offSwitch).filter(setting -> !setting.isEmpty());
    }
}
