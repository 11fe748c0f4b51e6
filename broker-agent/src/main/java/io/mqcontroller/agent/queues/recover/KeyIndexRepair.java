package io.mqcontroller.agent.queues.recover;

import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.store.StoreCheckpoint;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.config.StorePathConfigHelper;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the intact part of the key index's unsynced file after a crash. RocketMQ would delete that file, whose 20 million keys can
 * cover days of the commit log. Entries are only appended to a file of zeros, so they are intact up to the first blank one, and the
 * hash table follows from them. {@link KeyIndexCatchUp} adds the rest.
 */
@NullMarked
record KeyIndexRepair(MessageStoreConfig config) {
    private static final int HEADER_BYTES = 40;
    private static final int ENTRY_BYTES = 20;

    /** @param next the number of the next entry; the first one is 1 */
    record Header(long beginWallMs, long endWallMs, long firstPosition, long lastPosition, int usedSlots, int next) {
        static Header of(File file) throws IOException {
            try (DataInputStream in = new DataInputStream(Files.newInputStream(file.toPath()))) {
                return file.length() < HEADER_BYTES
                        ? new Header(0, 0, 0, 0, 0, 0)
                        : new Header(
                                in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readInt(), in.readInt());
            }
        }

        void writeTo(ByteBuffer bytes) {
            bytes.putLong(beginWallMs).putLong(endWallMs).putLong(firstPosition).putLong(lastPosition);
            bytes.putInt(usedSlots).putInt(next);
        }
    }

    /** @param previous the entry that its slot named before */
    private record Entry(int hash, long logPosition, int seconds, int previous) {
        static Entry read(DataInput in) throws IOException {
            return new Entry(in.readInt(), in.readLong(), in.readInt(), in.readInt());
        }
    }

    /** The index's files, oldest first. */
    List<File> files() {
        File[] files =
                new File(StorePathConfigHelper.getStorePathIndex(config.getStorePathRootDir())).listFiles(File::isFile);
        return files == null ? List.of() : Stream.of(files).sorted().toList();
    }

    /** To be called before the store is loaded. The checkpoint of the queues tells how much of the commit log has survived for sure. */
    void run(Path queueCheckpoint) throws IOException {
        String root = config.getStorePathRootDir();
        if (!Files.exists(Path.of(StorePathConfigHelper.getAbortFile(root)))
                || !Files.exists(Path.of(StorePathConfigHelper.getStoreCheckpoint(root)))) {
            return;
        }
        long syncedLog =
                QueueCheckpoint.read(queueCheckpoint).map(QueueCheckpoint::asOf).orElse(0L);
        StoreCheckpoint checkpoint = new StoreCheckpoint(StorePathConfigHelper.getStoreCheckpoint(root));
        try {
            List<File> unsynced = unsynced(checkpoint.getIndexMsgTimestamp());
            for (int i = unsynced.size() - 1; i >= 0; i--) {
                Optional<Header> kept = i == 0 ? trim(unsynced.get(i), syncedLog) : Optional.empty();
                if (kept.isPresent()) {
                    checkpoint.setIndexMsgTimestamp(Math.max(
                            checkpoint.getIndexMsgTimestamp(), kept.get().endWallMs()));
                } else {
                    Files.delete(unsynced.get(i).toPath());
                }
            }
        } finally {
            checkpoint.shutdown();
        }
    }

    /** RocketMQ syncs a file after it has begun the next one, so the last two may have an outdated header. */
    private List<File> unsynced(long syncedWallMs) throws IOException {
        List<File> files = files();
        for (int i = 0; i < files.size(); i++) {
            Header header = Header.of(files.get(i));
            if (header.endWallMs() > syncedWallMs
                    || (i >= files.size() - 2 && header.next() < config.getMaxIndexNum())) {
                return files.subList(i, files.size());
            }
        }
        return List.of();
    }

    /** Returns the new header; empty if no entry stays. */
    private Optional<Header> trim(File file, long syncedLog) throws IOException {
        Header old = Header.of(file);
        int[] slots = new int[config.getMaxHashSlotNum()];
        long stored = (file.length() - bytesBefore(0)) / ENTRY_BYTES;
        int next = fill(slots, file, (int) Math.min(old.next(), stored), syncedLog);
        try (RandomAccessFile bytes = new RandomAccessFile(file, "rw")) {
            // The last message may lack keys.
            long dropped = next > 1 ? entry(bytes, next - 1).logPosition() : 0;
            while (next > 1 && entry(bytes, next - 1).logPosition() == dropped) {
                Entry last = entry(bytes, --next);
                slots[last.hash() % slots.length] = last.previous();
            }
            if (next == 1) {
                return Optional.empty();
            }
            Entry last = entry(bytes, next - 1);
            int used = (int) IntStream.of(slots).filter(slot -> slot != 0).count();
            Header kept = new Header(
                    old.beginWallMs(),
                    old.beginWallMs() + last.seconds() * 1_000L,
                    old.firstPosition(),
                    last.logPosition(),
                    used,
                    next);
            ByteBuffer table = ByteBuffer.allocate((int) bytesBefore(0));
            kept.writeTo(table);
            table.asIntBuffer().put(slots);
            bytes.seek(0);
            bytes.write(table.array());
            // The next repair counts on zeros behind the entries.
            bytes.setLength(bytesBefore(next));
            bytes.setLength(bytesBefore(config.getMaxIndexNum()));
            bytes.getFD().sync();
            return Optional.of(kept);
        }
    }

    /** Enters the intact entries in the hash table, and returns the number of the next one. */
    private int fill(int[] slots, File file, int limit, long syncedLog) throws IOException {
        if (limit <= 1) {
            return 1;
        }
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file.toPath()), 1 << 20))) {
            in.skipNBytes(bytesBefore(1));
            Entry entry = Entry.read(in);
            int number = 1;
            for (; number + 1 < limit; number++) {
                // An entry that lost its second half is followed by a blank one.
                Entry following = Entry.read(in);
                if (entry.hash() <= 0 || following.hash() <= 0 || entry.logPosition() >= syncedLog) {
                    break;
                }
                slots[entry.hash() % slots.length] = number;
                entry = following;
            }
            return number;
        }
    }

    private Entry entry(RandomAccessFile file, int number) throws IOException {
        file.seek(bytesBefore(number));
        return Entry.read(file);
    }

    private long bytesBefore(int entry) {
        return HEADER_BYTES + (long) config.getMaxHashSlotNum() * Integer.BYTES + (long) entry * ENTRY_BYTES;
    }
}
