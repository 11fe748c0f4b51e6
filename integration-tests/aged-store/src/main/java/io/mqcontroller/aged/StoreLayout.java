package io.mqcontroller.aged;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Reads the paths and file sizes of a store from a broker's keys, with RocketMQ's defaults. */
@NullMarked
record StoreLayout(Map<?, ?> keys) {
    static final int ENTRY_BYTES = 20;

    Path root() {
        return Path.of(Objects.requireNonNull(keys.get("storePathRootDir"), "storePathRootDir")
                .toString());
    }

    Path log() {
        return Path.of(text("storePathCommitLog", root().resolve("commitlog")));
    }

    Path epochFile() {
        return Path.of(text("storePathEpochFile", root().resolve("epochFileCheckpoint")));
    }

    String cluster() {
        return text("brokerClusterName", "DefaultCluster");
    }

    String group() {
        return text("brokerName", "broker-a");
    }

    int logFileBytes() {
        return number("mappedFileSizeCommitLog", AgedStore.LOG_FILE_BYTES);
    }

    int entriesPerQueueFile() {
        return (number("mappedFileSizeConsumeQueue", 6_000_000) + ENTRY_BYTES - 1) / ENTRY_BYTES;
    }

    boolean hasTimer() {
        return Boolean.parseBoolean(text("timerWheelEnable", true));
    }

    int timerFileBytes() {
        return number("mappedFileSizeTimerLog", 100 << 20);
    }

    int timerPrecisionMs() {
        return number("timerPrecisionMs", 1_000);
    }

    int indexSlots() {
        return number("maxHashSlotNum", 5_000_000);
    }

    int indexEntries() {
        return number("maxIndexNum", 20_000_000);
    }

    private int number(String key, int otherwise) {
        return Integer.parseInt(text(key, otherwise));
    }

    private String text(String key, Object otherwise) {
        return Objects.toString(keys.get(key), otherwise.toString());
    }
}
