package io.mqcontroller.raft.compatibility;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares an interface with what earlier releases recorded of it, in {@code RELEASE/NAME.txt}. An interface is described by facts of
 * one line each, such as an option with its default. Every recorded fact must still hold, so an addition passes, and a removal or a
 * changed value fails.
 */
public final class GoldenFiles {
    private final Path directory;

    GoldenFiles(Path directory) {
        this.directory = directory;
    }

    /** Checks against the calling module's files. {@code -DrecordRelease=VERSION} first records those that are missing. */
    public static void assertCompatible(String name, Collection<String> facts) {
        GoldenFiles files = new GoldenFiles(Path.of("src/test/resources/golden"));
        try {
            String release = System.getProperty("recordRelease", "");
            if (!release.isEmpty()) {
                files.record(release, name, facts);
            }
            files.check(name, facts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps an existing file, because a release's record never changes. */
    void record(String release, String name, Collection<String> facts) throws IOException {
        Path file = directory.resolve(release).resolve(name + ".txt");
        if (!Files.exists(file)) {
            Files.createDirectories(directory.resolve(release));
            Files.write(file, lines(facts));
        }
    }

    void check(String name, Collection<String> facts) throws IOException {
        List<Path> files = recordsOf(name);
        if (files.isEmpty()) {
            fail("no release has recorded " + name + " in " + directory + "; record it with -DrecordRelease=VERSION");
        }
        Set<String> current = lines(facts);
        for (Path file : files) {
            List<String> broken = Files.readAllLines(file).stream()
                    .filter(fact -> !current.contains(fact))
                    .toList();
            if (!broken.isEmpty()) {
                fail("these facts of " + file + " no longer hold; restore them, or keep the old name as an alias:\n  "
                        + String.join("\n  ", broken));
            }
        }
    }

    private List<Path> recordsOf(String name) throws IOException {
        try (Stream<Path> releases = Files.list(directory)) {
            return releases.map(release -> release.resolve(name + ".txt"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    private static Set<String> lines(Collection<String> facts) {
        return facts.stream()
                .map(fact -> fact.replace("\r", "\\r").replace("\n", "\\n"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
