package io.mqcontroller.raft.compatibility;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares facts of one line each, such as an option with its default, with those that the last release recorded in the calling module.
 * Every recorded fact must still hold, so an addition passes, and a removal or a changed value fails. With {@code -DrecordRelease},
 * facts that pass replace the record.
 */
public final class GoldenFiles {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final boolean RECORDING = Boolean.getBoolean("recordRelease");

    private GoldenFiles() {}

    /** Checks a part of the documented interface, or messages that a rolling upgrade needs. */
    public static void assertCompatible(String name, Collection<String> facts) {
        check(
                GOLDEN.resolve("interface/" + name + ".txt"),
                facts,
                RECORDING,
                "restore them, or edit the file and give the upgrade step in the changelog");
    }

    /** Checks the names and the content of stored files. */
    public static void assertStored(String name, Collection<String> facts) {
        check(
                GOLDEN.resolve("stored/" + name + ".txt"),
                facts,
                RECORDING,
                "restore them, because whatever a release has stored must open");
    }

    static void check(Path file, Collection<String> facts, boolean recording, String remedy) {
        Set<String> lines = facts.stream()
                .map(fact -> fact.replace("\r", "\\r").replace("\n", "\\n"))
                .collect(Collectors.toCollection(TreeSet::new));
        try {
            if (Files.exists(file)) {
                Set<String> broken = new TreeSet<>(Files.readAllLines(file));
                broken.removeAll(lines);
                if (!broken.isEmpty()) {
                    fail("these facts of " + file + " no longer hold; " + remedy + ":\n  "
                            + String.join("\n  ", broken));
                }
            } else if (!recording) {
                fail(file + " does not exist; run this test alone with -DrecordRelease to create it");
            }
            if (recording) {
                Files.write(file, lines);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
