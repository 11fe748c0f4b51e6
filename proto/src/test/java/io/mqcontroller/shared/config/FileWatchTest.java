package io.mqcontroller.shared.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class FileWatchTest {
    private final List<String> events = new ArrayList<>();
    private final Path certificate;
    private final Path key;
    private final FileWatch watch;

    FileWatchTest(@TempDir Path directory) throws IOException {
        certificate = Files.writeString(directory.resolve("cert.pem"), "a");
        key = Files.writeString(directory.resolve("key.pem"), "1");
        watch = new FileWatch(
                List.of(certificate, key),
                () -> events.add(Files.readString(certificate) + Files.readString(key)),
                failure -> events.add("failed"));
    }

    @Test
    void oneChangedFileIsEnough() throws IOException {
        checkRepeatedly();
        Files.writeString(certificate, "b");
        checkRepeatedly();
        assertEquals(List.of("b1"), events);
    }

    @Test
    void aCopyInProgressIsNotLoaded() throws IOException {
        Files.writeString(certificate, "b");
        watch.check();
        Files.writeString(key, "2");
        checkRepeatedly();
        assertEquals(List.of("b2"), events);
    }

    @Test
    void aFailureIsReportedOnceAndTheCorrectionIsLoaded() throws IOException {
        Files.delete(key);
        checkRepeatedly();
        Files.writeString(key, "2");
        checkRepeatedly();
        assertEquals(List.of("failed", "a2"), events);
    }

    private void checkRepeatedly() {
        for (int i = 0; i < 4; i++) {
            watch.check();
        }
    }
}
