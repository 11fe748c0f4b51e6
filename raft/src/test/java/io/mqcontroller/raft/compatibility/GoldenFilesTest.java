package io.mqcontroller.raft.compatibility;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoldenFilesTest {
    private final GoldenFiles files;

    GoldenFilesTest(@TempDir Path directory) {
        files = new GoldenFiles(directory, List.of("1.0.0/codes.txt exit 0"));
    }

    @BeforeEach
    void recordARelease() throws IOException {
        files.record("1.0.0", "keys", List.of("port = 1", "text = a\nb"));
    }

    @Test
    void anAdditionPasses() {
        assertDoesNotThrow(() -> files.check("keys", List.of("host = h", "port = 1", "text = a\nb")));
    }

    @Test
    void aRemovalFails() {
        assertFails("port = 1", "keys", "text = a\nb");
    }

    @Test
    void aChangedValueFails() {
        assertFails("port = 1", "keys", "port = 2", "text = a\nb");
    }

    @Test
    void recordingAgainHidesNoRemoval() throws IOException {
        files.record("1.0.0", "keys", List.of("port = 1"));
        files.record("2.0.0", "keys", List.of("port = 1"));

        assertFails("text = a\\nb", "keys", "port = 1");
    }

    @Test
    void anInterfaceWithoutARecordFails() {
        assertFails("no release has recorded options", "options", "--help");
    }

    @Test
    void anAcceptedBreakCoversOneFactOfOneRelease() throws IOException {
        files.record("1.0.0", "codes", List.of("exit 0", "done"));

        files.check("codes", List.of("exit 4", "done"));
        assertFails("done", "codes", "exit 4");
        assertFails("this is no break", "codes", "exit 0", "done");
        files.record("2.0.0", "codes", List.of("exit 0"));
        assertFails("2.0.0", "codes", "exit 4", "done");
    }

    @Test
    void eachReleaseIsCheckedWithItsOwnInputs(@TempDir Path inputs) throws Exception {
        GoldenFiles.Run echo = directory -> Files.readAllLines(directory.resolve("case"));
        Files.writeString(inputs.resolve("case"), "old");
        files.record("1.0.0", "views", inputs, echo);
        Files.writeString(inputs.resolve("case"), "new");
        files.record("2.0.0", "views", inputs, echo);

        files.check("views", inputs, echo);
        assertThrows(AssertionError.class, () -> files.check("views", inputs, directory -> List.of("new")));
    }

    private void assertFails(String expected, String name, String... facts) {
        AssertionError failure = assertThrows(AssertionError.class, () -> files.check(name, List.of(facts)));
        assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure::getMessage);
    }
}
