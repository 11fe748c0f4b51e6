package io.mqcontroller.agent.retention;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.config.StorePathConfigHelper;

/**
 * Measures by how much a store's disks exceed the usage up to which they have room. That is the usage at which RocketMQ accepts sends
 * again after a full disk, and at least five points below the one at which it rejects them: 85% by default. Blocks as long as the disks do.
 */
final class DiskSpace {
    private static final double MARGIN = 0.05;

    private final MessageStoreConfig config;
    private final Function<String, Usage> disks;

    /** Describes a file system. The blocks that are reserved for root count as neither. */
    record Usage(long usedBytes, long usableBytes) {
        /** Both are 0 if the directory does not exist. */
        static Usage of(String directory) {
            File file = new File(directory);
            return new Usage(file.getTotalSpace() - file.getFreeSpace(), file.getUsableSpace());
        }

        long bytesOver(double ratio) {
            return usedBytes - Math.round(ratio * (usedBytes + usableBytes));
        }
    }

    /**
     * Says how many bytes have to be freed; not positive: none.
     *
     * @param logBytes on the log's emptiest disk, because RocketMQ writes to another directory while it has one with room
     * @param usedBytes the sum for the log's directories
     */
    record Excess(long logBytes, long queueBytes, long usedBytes) {
        boolean exists() {
            return logBytes > 0 || queueBytes > 0;
        }
    }

    DiskSpace(MessageStoreConfig config, Function<String, Usage> disks) {
        this.config = config;
        this.disks = disks;
    }

    Excess excess() {
        return excessOver(limit());
    }

    /** Whether less than five points are left until there is an excess. */
    boolean isLow() {
        return excessOver(limit() - MARGIN).exists();
    }

    private Excess excessOver(double ratio) {
        List<String> all = split(config.getStorePathCommitLog());
        List<String> readOnly = split(Objects.requireNonNullElse(config.getReadOnlyCommitLogStorePaths(), ""));
        ToLongFunction<String> over = directory -> disks.apply(directory).bytesOver(ratio);
        return new Excess(
                all.stream()
                        .filter(directory -> !readOnly.contains(directory))
                        .mapToLong(over)
                        .min()
                        .orElse(0),
                over.applyAsLong(StorePathConfigHelper.getStorePathConsumeQueue(config.getStorePathRootDir())),
                all.stream().map(disks).mapToLong(Usage::usedBytes).sum());
    }

    /** With the bounds within which RocketMQ keeps the two keys. */
    private double limit() {
        double rejects = ratio("diskSpaceWarningLevelRatio", config.getDiskSpaceWarningLevelRatio());
        double resumes = ratio("diskSpaceCleanForciblyRatio", config.getDiskSpaceCleanForciblyRatio());
        return Math.min(Math.clamp(rejects, 0.35, 0.90) - MARGIN, Math.clamp(resumes, 0.30, 0.85));
    }

    /** RocketMQ prefers a system property to the key. */
    private static double ratio(String key, int percent) {
        String property = System.getProperty("rocketmq.broker." + key, "");
        return property.isEmpty() ? percent / 100.0 : Double.parseDouble(property);
    }

    private static List<String> split(String directories) {
        return Arrays.stream(directories.trim().split(MixAll.MULTI_PATH_SPLITTER))
                .filter(directory -> !directory.isEmpty())
                .toList();
    }
}
