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

/** Tells what the threads of another process wait for. Without {@code /proc}, they seem to wait for nothing. */
@NullMarked
final class ThreadStates {
    /** A thread's ID has at most 7 digits, and its name 15 bytes. */
    private static final int STATE_WITHIN_BYTES = 64;

    private ThreadStates() {}

    /** Such a process cannot exit before the disk responds, so a kill would not close its connections. */
    static boolean waitsForDisk(long pid) {
        return waitsForDisk(Path.of("/proc", Long.toString(pid)));
    }

    static boolean waitsForDisk(Path process) {
        return anyThreadIs('D', process);
    }

    static boolean waitsForCpu(long pid) {
        return waitsForCpu(Path.of("/proc", Long.toString(pid)));
    }

    static boolean waitsForCpu(Path process) {
        return anyThreadIs('R', process);
    }

    /** A signal stops all threads, so the first one is enough. A tracer, which stops a thread for each system call, shows another state. */
    static boolean isStopped(long pid) {
        return is('T', Path.of("/proc", Long.toString(pid)));
    }

    private static boolean anyThreadIs(char state, Path process) {
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            return threads.anyMatch(thread -> is(state, thread));
        } catch (IOException | UncheckedIOException gone) {
            return false;
        }
    }

    private static boolean is(char state, Path thread) {
        try (InputStream file = new FileInputStream(thread.resolve("stat").toFile())) {
            // The state follows the thread's name, which may hold any character.
            String stat = new String(file.readNBytes(STATE_WITHIN_BYTES), StandardCharsets.ISO_8859_1);
            return stat.startsWith(") " + state, stat.lastIndexOf(')'));
        } catch (IOException gone) {
            return false;
        }
    }
}
