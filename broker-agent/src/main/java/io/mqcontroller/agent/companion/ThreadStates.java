package io.mqcontroller.agent.companion;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells whether a process waits for a disk. It cannot exit before the disk responds, so a kill would not close its connections. */
@NullMarked
final class ThreadStates {
    /** A thread's ID has at most 7 digits, and its name 15 bytes. */
    private static final int STATE_WITHIN_BYTES = 64;

    private ThreadStates() {}

    /** Whether a thread is in an uninterruptible sleep. False where there is no {@code /proc}. */
    static boolean waitsForDisk(long pid) {
        return waitsForDisk(Path.of("/proc", Long.toString(pid)));
    }

    static boolean waitsForDisk(Path process) {
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            return threads.anyMatch(ThreadStates::isBlocked);
        } catch (IOException | UncheckedIOException gone) {
            return false;
        }
    }

    private static boolean isBlocked(Path thread) {
        try (InputStream file = new FileInputStream(thread.resolve("stat").toFile())) {
            // The state follows the thread's name, which may hold any character.
            String stat = new String(file.readNBytes(STATE_WITHIN_BYTES), StandardCharsets.ISO_8859_1);
            return stat.startsWith(") D", stat.lastIndexOf(')'));
        } catch (IOException gone) {
            return false;
        }
    }
}
