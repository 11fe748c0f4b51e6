package io.mqcontroller.agent.tables;

import io.mqcontroller.agent.store.StoreRepair;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the stamps and deletions of a table, and the changes that the table's own file lacks. The file is a series of batches, each with
 * its length and CRC-32. For one thread.
 */
@NullMarked
final class TableJournal {
    private static final int SPARE_LINES = 1_000;

    private final Path file;
    private long lines;
    /** False while the file may be missing or end in a torn batch. */
    private boolean appendable;

    /**
     * Describes the state of one key.
     *
     * @param entry has its value only if {@code redo} is set
     * @param hash of the value in this broker's table
     * @param redo whether a start must apply the entry to the table
     */
    record Line(TableEntry entry, long hash, boolean redo) {}

    TableJournal(Path file) {
        this.file = file;
    }

    /** Returns the last line of each key, up to the first torn batch. */
    Map<String, Line> read() throws IOException {
        Map<String, Line> last = new HashMap<>();
        if (!Files.exists(file)) {
            return last;
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        while (content.remaining() >= 2 * Integer.BYTES) {
            int length = content.getInt();
            int checksum = content.getInt();
            if (length <= 0 || length > content.remaining()) {
                return last;
            }
            byte[] batch = new byte[length];
            content.get(batch);
            if (checksum != checksum(batch)) {
                return last;
            }
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(batch));
            for (Line line :
                    EntryProtocol.readList(in, () -> new Line(TableEntry.read(in), in.readLong(), in.readBoolean()))) {
                last.put(line.entry().key(), line);
                lines++;
            }
        }
        appendable = !content.hasRemaining();
        return last;
    }

    boolean needsRewrite(int keys) {
        return !appendable || lines > 3L * keys + SPARE_LINES || !Files.exists(file);
    }

    /** Durable on return. */
    void append(List<Line> changed) throws IOException {
        appendable = false;
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(batch(changed));
            out.getFD().sync();
        }
        lines += changed.size();
        appendable = true;
    }

    /** Durable on return. */
    void rewrite(List<Line> all) throws IOException {
        StoreRepair.replace(file, batch(all));
        lines = all.size();
        appendable = true;
    }

    private static byte[] batch(List<Line> lines) {
        byte[] body = EntryProtocol.encode(out -> EntryProtocol.writeList(out, lines, line -> {
            line.entry().write(out);
            out.writeLong(line.hash());
            out.writeBoolean(line.redo());
        }));
        return ByteBuffer.allocate(2 * Integer.BYTES + body.length)
                .putInt(body.length)
                .putInt(checksum(body))
                .put(body)
                .array();
    }

    private static int checksum(byte[] bytes) {
        CRC32 sum = new CRC32();
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
