package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.store.CheckedBlocks;
import io.mqcontroller.shared.files.FileSync;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Names the next entry that a pass over all queues compares. */
@NullMarked
public record EntryCursor(QueueId queue, long offset) {
    /** With this prefix, a rebuild by an earlier release sets the file aside too. */
    public static final String FILE = "queueCheckpoint-compared";

    /** The order of a pass. */
    static final Comparator<QueueId> ORDER =
            Comparator.comparing(QueueId::topic).thenComparingInt(QueueId::number);

    private static final int FORMAT = 1;

    /** Empty if the file is missing or corrupt. */
    public static Optional<EntryCursor> read(Path file) throws IOException {
        List<DataInputStream> blocks = CheckedBlocks.read(file, FORMAT);
        return blocks.isEmpty()
                ? Optional.empty()
                : Optional.of(new EntryCursor(
                        QueueId.read(blocks.get(0)), blocks.get(0).readLong()));
    }

    public void write(Path file) throws IOException {
        FileSync.replace(file, CheckedBlocks.encode(FORMAT, out -> {
            queue.write(out);
            out.writeLong(offset);
        }));
    }
}
