package io.mqcontroller.it.campaign;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds in logs what no fault from outside may cause. Controllers and agents go on after most of their own mistakes, so a run can keep
 * all its promises over one.
 */
public final class InternalErrors {
    private static final Pattern SAID = Pattern.compile(
            " event=(task|election|request|answer|console|http_page)_failed|^Exception in thread \"mqagent");
    private static final Pattern MISTAKE = Pattern.compile(
            "^(Caused by: |Exception in thread \".*\" )?java\\.(lang|util)\\."
                    + "(NullPointer|ClassCast|\\w*IndexOutOfBounds|ConcurrentModification|NoSuchElement|Arithmetic|Assertion)");
    private static final Pattern FRAME_OF_THE_JDK = Pattern.compile("^\tat java\\.");
    private static final Pattern OWN_FRAME = Pattern.compile("^\tat io\\.mqcontroller\\.(?!it\\.)");

    private InternalErrors() {}

    /** The first one of each log that the processes of a cluster's folder write. */
    public static List<String> in(Path folder) throws IOException {
        List<Path> logs = list(folder, "*.log");
        for (Path below : list(folder, "{controllers,home-*}")) {
            logs.addAll(list(below, "*.log"));
        }
        List<String> errors = new ArrayList<>();
        for (Path log : logs) {
            firstIn(log).ifPresent(error -> errors.add(folder.relativize(log) + ": " + error));
        }
        return errors;
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder, glob)) {
            paths.forEach(found::add);
        }
        return found;
    }

    private static Optional<String> firstIn(Path log) throws IOException {
        // A power cut leaves any bytes behind.
        try (BufferedReader lines = Files.newBufferedReader(log, StandardCharsets.ISO_8859_1)) {
            String thrown = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (SAID.matcher(line).find()) {
                    return Optional.of(line);
                }
                if (!thrown.isEmpty() && OWN_FRAME.matcher(line).lookingAt()) {
                    return Optional.of(thrown + " " + line.strip());
                }
                if (!FRAME_OF_THE_JDK.matcher(line).lookingAt()) {
                    thrown = MISTAKE.matcher(line).lookingAt() ? line : "";
                }
            }
            return Optional.empty();
        }
    }
}
