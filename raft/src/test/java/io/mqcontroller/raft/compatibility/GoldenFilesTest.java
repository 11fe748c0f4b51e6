package io.mqcontroller.raft.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class GoldenFilesTest {
    private static final List<String> RECORDED = List.of("port = 1", "text = a\\nb");

    private final Path file;

    GoldenFilesTest(@TempDir Path directory) {
        file = directory.resolve("keys.txt");
        record("text = a\nb", "port = 1");
    }

    @Test
    void anAdditionPassesAndIsNotRecorded() throws IOException {
        check("host = h", "port = 1", "text = a\nb");

        assertEquals(RECORDED, Files.readAllLines(file));
    }

    @Test
    void aRemovalFails() {
        assertFails("port = 1", () -> check("text = a\nb"));
    }

    @Test
    void aChangedValueFails() {
        assertFails("port = 1", () -> check("port = 2", "text = a\nb"));
    }

    @Test
    void theNextReleaseRecordsItsAdditions() {
        record("host = h", "port = 1", "text = a\nb");

        assertFails("host = h", () -> check("port = 1", "text = a\nb"));
    }

    @Test
    void recordingHidesNoRemoval() throws IOException {
        assertFails("text = a\\nb", () -> record("port = 1"));

        assertEquals(RECORDED, Files.readAllLines(file));
    }

    @Test
    void aMissingRecordFails() throws IOException {
        Files.delete(file);

        assertFails("keys.txt does not exist", () -> check("port = 1"));
    }

    private void check(String... facts) {
        GoldenFiles.check(file, List.of(facts), false, "restore them");
    }

    private void record(String... facts) {
        GoldenFiles.check(file, List.of(facts), true, "restore them");
    }

    private static void assertFails(String expected, Executable action) {
        AssertionError failure = assertThrows(AssertionError.class, action);
        assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure::getMessage);
    }
}
