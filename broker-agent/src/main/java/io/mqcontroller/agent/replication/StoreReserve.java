package io.mqcontroller.agent.replication;

import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Tells when a store's disks are so nearly full that nothing more may be appended. A write into mapped memory for which there is no room
 * is skipped, and Java reports that some time later: after the message was acknowledged. RocketMQ looks at its disks every ten seconds,
 * and not for what a slave copies.
 */
final class StoreReserve {
    /** More than anybody writes between two looks. */
    private static final long RESERVE_BYTES = 256 << 20;

    /** Of a small disk only this part is kept free: less than the tenth that RocketMQ wants. */
    private static final int PART_OF_A_DISK = 16;

    /** RocketMQ keeps {@code diskSpaceWarningLevelRatio} within these bounds. */
    private static final int MIN_LIMIT_PERCENT = 35;

    private static final int MAX_LIMIT_PERCENT = 90;

    /** How far below that limit a disk counts as nearly full. */
    private static final int WARNING_PERCENT = 5;

    private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final MessageStore store;
    private volatile Look last = new Look(System.nanoTime() - LOOK_EVERY_NANOS, false);

    private record Look(long atNanos, boolean reached) {}

    StoreReserve(MessageStore store) {
        this.store = store;
    }

    /** Cheap enough for each message. */
    boolean isReached() {
        Look look = last;
        long nowNanos = System.nanoTime();
        if (nowNanos - look.atNanos() >= LOOK_EVERY_NANOS) {
            look = new Look(nowNanos, disks().anyMatch(StoreReserve::isReachedAt));
            last = look;
        }
        return look.reached();
    }

    /** Whether a disk is close to the usage at which RocketMQ rejects sends, or beyond it. */
    boolean isCloseToLimit() {
        int limit = Math.max(
                MIN_LIMIT_PERCENT,
                Math.min(MAX_LIMIT_PERCENT, store.getMessageStoreConfig().getDiskSpaceWarningLevelRatio()));
        return disks().anyMatch(disk ->
                Math.round(100 * UtilAll.getDiskPartitionSpaceUsedPercent(disk.getPath())) > limit - WARNING_PERCENT);
    }

    /** The log may be on another disk than the queues. */
    private Stream<File> disks() {
        MappedFile log = store.getCommitLog().getMappedFileQueue().getLastMappedFile();
        File root = new File(store.getMessageStoreConfig().getStorePathRootDir());
        return log == null ? Stream.of(root) : Stream.of(root, log.getFile());
    }

    private static boolean isReachedAt(File file) {
        long free = file.getUsableSpace();
        return free < RESERVE_BYTES && free < file.getTotalSpace() / PART_OF_A_DISK;
    }
}
