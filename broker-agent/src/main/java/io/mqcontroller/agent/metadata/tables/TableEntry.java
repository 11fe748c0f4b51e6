package io.mqcontroller.agent.metadata.tables;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds one version of an entry of a table.
 *
 * @param value null records a deletion
 * @param stamp orders the versions of one key across masters: the master epoch in the high bits, then a counter
 */
@NullMarked
public record TableEntry(String key, @Nullable String value, long stamp) {
    /** Marks an entry that no master with a journal has served. */
    static final long UNSTAMPED = 0;
    /** Marks an entry that a master found in its table. Every recorded change is newer. */
    static final long INHERITED = 1;

    static long firstStampOf(long epoch) {
        return (epoch << 36) + INHERITED + 1;
    }

    /** FNV-1a over the characters; 0 for null. */
    static long hash(@Nullable String text) {
        if (text == null) {
            return 0;
        }
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    long digest() {
        return hash(stamp + " " + hash(value) + " " + key);
    }

    int size() {
        return 2 * Long.BYTES + key.length() + (value == null ? 0 : value.length());
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(key);
        out.writeLong(stamp);
        out.writeBoolean(value != null);
        if (value != null) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    static TableEntry read(DataInputStream in) throws IOException {
        String key = in.readUTF();
        long stamp = in.readLong();
        return new TableEntry(
                key,
                in.readBoolean()
                        ? new String(in.readNBytes(EntryProtocol.readCount(in)), StandardCharsets.UTF_8)
                        : null,
                stamp);
    }
}
