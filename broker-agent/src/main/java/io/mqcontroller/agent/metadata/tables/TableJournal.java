package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.store.CheckedBlocks;
import io.mqcontroller.shared.files.FileSync;
import java.io.DataInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Keeps a table's journal in a file, as a series of {@link CheckedBlocks}. For one thread. */
@NullMarked
final class TableJournal implements Journal {
    private static final int FORMAT = 1;
    private static final int SPARE_LINES = 1_000;

    private final Path file;
    private long lines;
    /** False while the file may be missing or end in a torn batch. */
    private boolean appendable;

    TableJournal(Path file) {
        this.file = file;
    }

    /** Reads up to the first torn batch. */
    @Override
    public Map<String, Line> read() throws IOException {
        Map<String, Line> last = new HashMap<>();
        for (DataInputStream in : CheckedBlocks.read(file, FORMAT)) {
            for (Line line :
                    EntryProtocol.readList(in, () -> new Line(TableEntry.read(in), in.readLong(), in.readBoolean()))) {
                last.put(line.entry().key(), line);
            }
        }
        return last;
    }

    @Override
    public boolean needsRewrite(int keys) {
        return !appendable || lines > 3L * keys + SPARE_LINES || !Files.exists(file);
    }

    @Override
    public void append(List<Line> changed) throws IOException {
        appendable = false;
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(batch(changed));
            out.getFD().sync();
        }
        lines += changed.size();
        appendable = true;
    }

    @Override
    public void rewrite(List<Line> all) throws IOException {
        FileSync.replace(file, batch(all));
        lines = all.size();
        appendable = true;
    }

    private static byte[] batch(List<Line> lines) throws IOException {
        return CheckedBlocks.encode(
                FORMAT,
                out -> EntryProtocol.writeList(out, lines, line -> {
                    line.entry().write(out);
                    out.writeLong(line.hash());
                    out.writeBoolean(line.redo());
                }));
    }
}
