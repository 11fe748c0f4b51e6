package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Remembers, in a file, how far the comparison has come in its pass over the log: a pass over a large log takes days,
 * and brokers are restarted more often. If the file is lost, the pass begins anew.
 */
final class ComparisonCheckpoint {
    private final Path file;
    private long written;

    ComparisonCheckpoint(String storeFolder) {
        file = Path.of(storeFolder, "logComparison");
    }

    /** The position at which to go on; 0: at the beginning. */
    long read() {
        try {
            written = Math.max(0, Long.parseLong(Files.readString(file).strip()));
        } catch (IOException | NumberFormatException none) {
            written = 0;
        }
        return written;
    }

    /** Writes the position, once for each file of the log; returns whether it did. */
    boolean write(long position, long fileSize) throws IOException {
        if (position / fileSize == written / fileSize) {
            return false;
        }
        FileSync.replace(file, Long.toString(position).getBytes(StandardCharsets.UTF_8));
        written = position;
        return true;
    }
}
