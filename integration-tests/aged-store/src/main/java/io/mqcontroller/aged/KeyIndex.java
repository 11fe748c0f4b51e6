package io.mqcontroller.aged;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Writes the first file of the index by key, which is sparse. Further keys are left to the broker. */
@NullMarked
final class KeyIndex implements Closeable {
    private static final int HEADER_BYTES = 40;
    private static final int ENTRY_BYTES = 20;

    private final int slots;
    private final int entries;
    private final ByteBuffer file;
    private int next = 1;
    private int usedSlots;

    KeyIndex(StoreLayout layout) throws IOException {
        slots = layout.indexSlots();
        entries = layout.indexEntries();
        Path path = Files.createDirectories(layout.root().resolve("index")).resolve("20200101000000000");
        file = SparseFile.map(path, offsetOf(entries));
    }

    void add(String topic, String key, long position, long storedMs) {
        if (next == entries) {
            return;
        } else if (next == 1) {
            file.putLong(0, storedMs).putLong(16, position);
        }
        int code = (topic + "#" + key).hashCode();
        int hash = code == Integer.MIN_VALUE ? 0 : Math.abs(code);
        int slot = HEADER_BYTES + hash % slots * Integer.BYTES;
        int previous = file.getInt(slot);
        usedSlots += previous == 0 ? 1 : 0;
        file.position(offsetOf(next));
        file.putInt(hash)
                .putLong(position)
                .putInt((int) ((storedMs - file.getLong(0)) / 1_000))
                .putInt(previous);
        file.putInt(slot, next++);
        file.putLong(8, storedMs).putLong(24, position).putInt(32, usedSlots).putInt(36, next);
    }

    @Override
    public void close() throws IOException {
        SparseFile.unmap(file);
    }

    private int offsetOf(int entry) {
        return HEADER_BYTES + slots * Integer.BYTES + entry * ENTRY_BYTES;
    }
}
