package io.mqcontroller.it.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads the lines of a file that a process appends to. Each line is decoded once, so polling is cheap. */
@NullMarked
public final class GrowingFile {
    private final Path file;
    private final List<String> lines = new ArrayList<>();
    private long consumedBytes;

    public GrowingFile(Path file) {
        this.file = file;
    }

    /** The complete lines so far. */
    public List<String> lines() {
        return linesFrom(0);
    }

    /** The complete lines so far, from this index on. */
    public synchronized List<String> linesFrom(int first) {
        if (file.toFile().length() > consumedBytes) {
            readAppended();
        }
        return List.copyOf(lines.subList(first, lines.size()));
    }

    private void readAppended() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(consumedBytes);
            byte[] appended = in.readAllBytes();
            int end = appended.length;
            while (end > 0 && appended[end - 1] != '\n') {
                end--;
            }
            new String(appended, 0, end, StandardCharsets.UTF_8).lines().forEach(lines::add);
            consumedBytes += end;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
