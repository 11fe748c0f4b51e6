package io.mqcontroller.shared.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSyncTest {

    @Test
    void aReplacementCreatesItsDirectoryAndOverwritesTheDraftOfACrash(@TempDir Path root) throws IOException {
        Path file = root.resolve("a/b/file");
        FileSync.replace(file, new byte[] {1, 2});
        Files.write(FileSync.draftOf(file), new byte[] {9, 9, 9});

        FileSync.replace(file, new byte[] {3});

        assertArrayEquals(new byte[] {3}, Files.readAllBytes(file));
        try (Stream<Path> all = Files.list(root.resolve("a/b"))) {
            assertEquals(List.of(file), all.toList());
        }
    }
}
