package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.services.progress.Pending;
import io.mqcontroller.agent.services.progress.Pending.Oldest;
import io.mqcontroller.proto.controller.HeldFiles;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Keeps expired files of the commit log from RocketMQ's cleaner. For any thread.
 *
 * <table>
 * <caption>The log stays from the oldest message of each kind on</caption>
 * <tr><th>message<th>stays
 * <tr><td>timed or delayed<td>always
 * <tr><td>the same, but three days overdue<td>while the disk has room
 * <tr><td>unconsumed<td>while the disk has room, unless {@code fileReservedTime} is written
 * </table>
 *
 * <p>RocketMQ reads a pending message from its original file, and drops it if that has expired. Rejecting long delays would not protect
 * the messages that were acknowledged before the retention was lowered.
 *
 * <p>A hold is a log position, not an age, so it stays right if a file's time or the clock changes. Until its first update it covers the
 * whole log.
 */
final class RetentionHold {
    static final Pending UNKNOWN = new Pending(0, "consumer groups whose offsets it does not know yet", 0);

    private final DefaultMessageStore store;
    private final AgentStoreConfig config;
    private volatile Oldest pending = new Oldest(new Pending(0, "messages that may be pending", 0), Pending.NONE);
    private volatile Pending unconsumed = UNKNOWN;

    RetentionHold(DefaultMessageStore store) {
        this.store = store;
        config = (AgentStoreConfig) store.getMessageStoreConfig();
    }

    void keepPending(Oldest oldest) {
        pending = oldest;
    }

    void keepUnconsumed(Pending oldest) {
        unconsumed = oldest;
    }

    /** No file from this log position on is deleted, except by force. */
    long firmFrom() {
        return pending.timely().logPosition();
    }

    /** The oldest message that stays while the disk has room. */
    Pending oldest() {
        Oldest now = pending;
        Pending first = now.timely().orEarlier(now.overdue());
        return config.hasWrittenRetention() ? first : first.orEarlier(unconsumed);
    }

    /** Counts the files before the hold, up to this number. Does no I/O. */
    int expirableFiles(int atMost) {
        long heldFrom = oldest().logPosition();
        return (int) files().limit(Math.max(0, atMost))
                .takeWhile(file -> endOf(file) <= heldFrom)
                .count();
    }

    /** Empty if no expired file is kept. Reads the files' times. */
    Optional<HeldFiles> heldFiles(long nowWallMs) {
        Pending first = oldest();
        long bytes = expiredFrom(first.logPosition(), nowWallMs)
                .mapToLong(MappedFile::getFileSize)
                .sum();
        long untilMs = first.equals(pending.timely()) ? Math.max(nowWallMs, first.untilWallMs()) : 0;
        return bytes == 0
                ? Optional.empty()
                : Optional.of(HeldFiles.newBuilder()
                        .setCause(first.cause())
                        .setBytes(bytes)
                        .setUntilWallMs(untilMs)
                        .build());
    }

    /** The run of expired files that begins with the one at this log position. The file that is being written never expires. */
    Stream<MappedFile> expiredFrom(long logPosition, long nowWallMs) {
        long expiredMs = nowWallMs - AgentStoreConfig.retentionOf(store).toMillis();
        return files().filter(file -> endOf(file) > logPosition)
                .takeWhile(file -> file.isFull() && file.getLastModifiedTimestamp() <= expiredMs);
    }

    static long endOf(MappedFile file) {
        return file.getFileFromOffset() + file.getFileSize();
    }

    private Stream<MappedFile> files() {
        return store.getCommitLog().getMappedFileQueue().getMappedFiles().stream();
    }
}
