package io.mqcontroller.agent.store;

import io.mqcontroller.shared.files.FileSync;
import java.io.DataInput;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the changes of {@link Deletions} in two equal files. The commit log cannot restore a lost record, and a replica may be elected
 * before it meets another. Each block holds its sequence number, the position from which the records are complete, and a list of records.
 */
@NullMarked
final class DeletionJournal {
    private static final int FORMAT = 1;

    private final Path file;
    private final Path copy;
    private long sequence;

    record Block(long completeFrom, Collection<Deletion> records) {}

    DeletionJournal(Path store) {
        file = store.resolve("deletions");
        copy = store.resolve("deletions.copy");
    }

    /** Returns the blocks of the file whose intact part is newer. */
    List<Block> read() throws IOException {
        List<Block> newest = List.of();
        for (Path path : List.of(file, copy)) {
            List<Block> blocks = new ArrayList<>();
            long last = 0;
            for (DataInput in : CheckedBlocks.read(path, FORMAT)) {
                last = in.readLong();
                Block block = new Block(in.readLong(), new ArrayList<>());
                for (int left = in.readInt(); left > 0; left--) {
                    block.records().add(Deletion.read(in));
                }
                blocks.add(block);
            }
            if (last > sequence) {
                sequence = last;
                newest = blocks;
            }
        }
        return newest;
    }

    void append(Block block) throws IOException {
        byte[] bytes = encode(block);
        for (Path path : List.of(file, copy)) {
            if (!Files.exists(path)) {
                throw new IOException(path + " is missing");
            }
            try (FileOutputStream out = new FileOutputStream(path.toFile(), true)) {
                out.write(bytes);
            }
        }
    }

    void sync() throws IOException {
        FileSync.sync(file);
        FileSync.sync(copy);
    }

    /** Durable on return. */
    void replaceBy(Block all) throws IOException {
        byte[] bytes = encode(all);
        FileSync.replace(file, bytes);
        FileSync.replace(copy, bytes);
    }

    private byte[] encode(Block block) throws IOException {
        return CheckedBlocks.encode(FORMAT, out -> {
            out.writeLong(++sequence);
            out.writeLong(block.completeFrom());
            out.writeInt(block.records().size());
            for (Deletion deletion : block.records()) {
                deletion.write(out);
            }
        });
    }
}
