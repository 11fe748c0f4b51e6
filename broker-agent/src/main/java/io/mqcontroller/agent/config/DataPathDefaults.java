package io.mqcontroller.agent.config;

import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Chooses faster defaults for some of RocketMQ's keys. */
final class DataPathDefaults {
    /** A slave reads up to 4 MiB, but allocates an array for each batch, which must stay a small object for G1. */
    private static final int HA_BATCH_BYTES = 256 << 10;

    /** As many as the codec threads whose work they take over. */
    private static final int SOCKET_THREADS = 8;

    private static final String CODEC_THREADS = "serverNettyWorkerGroupEnable";
    private static final List<String> THREAD_KEYS =
            List.of(CODEC_THREADS, "serverWorkerThreads", "serverSelectorThreads");

    private DataPathDefaults() {}

    /** Removes a value that a newer release may have left in the file, and returns the notice for it. */
    static Optional<String> overrule(Properties file, RocketMqRelease release) {
        return !release.has(Trait.OPTIONAL_CODEC_THREADS) && file.remove(CODEC_THREADS, "false")
                ? Optional.of(
                        CODEC_THREADS
                                + "=false is ignored, because new connections fail with it before RocketMQ 5.5.0; remove that line")
                : Optional.empty();
    }

    /** The defaults that apply beside these keys of the file. */
    static Properties beside(Properties file, RocketMqRelease release) {
        Properties defaults = new Properties();
        defaults.setProperty("haTransferBatchSize", Integer.toString(HA_BATCH_BYTES));
        if (release.has(Trait.ASYNCHRONOUS_POP_CHECKPOINTS)) {
            // A pop would wait for one replicated write per queue. Either way, its offset moves only after that write.
            defaults.setProperty("appendCkAsync", "true");
        }
        boolean syncs = file.getProperty("flushDiskType", "").equals("SYNC_FLUSH");
        if (isOn(file, "transientStorePoolEnable") && (syncs || isOn(file, "allAckInSyncStateSet"))) {
            // A send waits until its message has left the write buffer, which RocketMQ empties every 200 ms or 16 KiB.
            defaults.setProperty("commitCommitLogLeastPages", "0");
            if (syncs) {
                // In this mode a send does not wake that thread.
                defaults.setProperty("commitIntervalCommitLog", "1");
            }
        }
        boolean threadsChosen = THREAD_KEYS.stream().anyMatch(file::containsKey);
        if (release.has(Trait.OPTIONAL_CODEC_THREADS) && !threadsChosen) {
            defaults.setProperty(CODEC_THREADS, "false");
            defaults.setProperty("serverSelectorThreads", Integer.toString(SOCKET_THREADS));
        }
        file.stringPropertyNames().forEach(defaults::remove);
        return defaults;
    }

    private static boolean isOn(Properties file, String key) {
        return Boolean.parseBoolean(file.getProperty(key));
    }
}
