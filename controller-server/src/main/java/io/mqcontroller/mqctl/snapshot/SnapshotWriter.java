package io.mqcontroller.mqctl.snapshot;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.snapshot.ClusterSnapshotHeader;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Set;

/**
 * Writes a snapshot file atomically: to a temporary file beside it, which is renamed once it is complete and synced.
 */
public final class SnapshotWriter implements AutoCloseable {
    private final Path file;
    private final Path unfinished;
    private final FileChannel channel;
    private final MessageDigest digest = ClusterSnapshot.sha256();
    private final OutputStream out;
    private boolean finished;

    /** @throws FileAlreadyExistsException if there is such a file */
    public SnapshotWriter(Path file, ClusterSnapshotHeader header) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        this.file = file;
        unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        // What an interrupted command has left would keep its mode.
        Files.deleteIfExists(unfinished);
        channel = FileChannel.open(
                unfinished, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), PrivateFiles.OWNER_ONLY);
        out = new DigestOutputStream(Channels.newOutputStream(channel), digest);
        out.write(ClusterSnapshot.magic());
        header.writeDelimitedTo(out);
    }

    /** The next bytes of the content. */
    public synchronized void append(ByteString part) throws IOException {
        part.writeTo(out);
    }

    /** Durable, and under its name, on return. */
    public synchronized void finish() throws IOException {
        Channels.newOutputStream(channel).write(digest.digest());
        channel.close();
        FileSync.publish(unfinished, file);
        finished = true;
    }

    /** Whether the file is there. After {@link #close} that does not change any more. */
    public synchronized boolean isFinished() {
        return finished;
    }

    /** Without {@link #finish}: forgets what was written. From any thread. */
    @Override
    public synchronized void close() throws IOException {
        channel.close();
        Files.deleteIfExists(unfinished);
    }
}
