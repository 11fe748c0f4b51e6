package io.mqcontroller.raft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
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
 * changed value fails, unless {@code golden/accepted-breaks.txt} lists it.
 */
public final class GoldenFiles {
    private static final String RECORDED_RELEASE = System.getProperty("recordRelease", "");

    private final Path directory;
    private final List<String> acceptedBreaks;

    /** Derives facts from a directory of input files. */
    public interface Run {
        Collection<String> factsFrom(Path inputs) throws Exception;
    }

    GoldenFiles(Path directory, List<String> acceptedBreaks) {
        this.directory = directory;
        this.acceptedBreaks = acceptedBreaks;
    }

    private static GoldenFiles ofModule() throws IOException {
        try (InputStream in = requireNonNull(GoldenFiles.class.getResourceAsStream("/golden/accepted-breaks.txt"))) {
            return new GoldenFiles(
                    Path.of("src/test/resources/golden"),
                    new String(in.readAllBytes(), UTF_8).lines().toList());
        }
    }

    /** Checks against the calling module's files. {@code -DrecordRelease=VERSION} first records those that are missing. */
    public static void assertCompatible(String name, Collection<String> facts) {
        try {
            GoldenFiles files = ofModule();
            if (!RECORDED_RELEASE.isEmpty()) {
                files.record(RECORDED_RELEASE, name, facts);
            }
            files.check(name, facts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks each release's facts with its own copy of the inputs, so that an edit of the current inputs cannot hide a break. */
    public static void assertCompatible(String name, Path inputs, Run run) throws Exception {
        GoldenFiles files = ofModule();
        if (!RECORDED_RELEASE.isEmpty()) {
            files.record(RECORDED_RELEASE, name, inputs, run);
        }
        files.check(name, inputs, run);
    }

    void record(String release, String name, Path inputs, Run run) throws Exception {
        Path frozen = directory.resolve(release).resolve(inputs.getFileName());
        Files.createDirectories(frozen);
        try (Stream<Path> files = Files.list(inputs)) {
            for (Path file : files.toList()) {
                try {
                    Files.copy(file, frozen.resolve(file.getFileName()));
                } catch (FileAlreadyExistsException e) {
                    // Another test has frozen this input, and it never changes.
                }
            }
        }
        record(release, name, run.factsFrom(frozen));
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
        for (Path file : recordsOf(name)) {
            compare(file, facts);
        }
    }

    void check(String name, Path inputs, Run run) throws Exception {
        for (Path file : recordsOf(name)) {
            compare(file, run.factsFrom(file.resolveSibling(inputs.getFileName())));
        }
    }

    private void compare(Path file, Collection<String> facts) throws IOException {
        String prefix = directory.relativize(file) + " ";
        Set<String> broken = new TreeSet<>(Files.readAllLines(file));
        broken.removeAll(lines(facts));
        for (String accepted : acceptedBreaks) {
            if (accepted.startsWith(prefix) && !broken.remove(accepted.substring(prefix.length()))) {
                fail("this is no break; remove it from accepted-breaks.txt: " + accepted);
            }
        }
        if (!broken.isEmpty()) {
            fail("these facts of " + file + " no longer hold; restore them, or keep the old name as an alias:\n  "
                    + String.join("\n  ", broken));
        }
    }

    private List<Path> recordsOf(String name) throws IOException {
        try (Stream<Path> releases = Files.list(directory)) {
            List<Path> files = releases.map(release -> release.resolve(name + ".txt"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                fail("no release has recorded " + name + " in " + directory
                        + "; record it with -DrecordRelease=VERSION");
            }
            return files;
        }
    }

    private static Set<String> lines(Collection<String> facts) {
        return facts.stream()
                .map(fact -> fact.replace("\r", "\\r").replace("\n", "\\n"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
