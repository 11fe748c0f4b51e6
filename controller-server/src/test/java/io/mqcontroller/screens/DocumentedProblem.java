package io.mqcontroller.screens;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * Holds one row of the table of problems in {@code docs/monitoring.md}.
 *
 * @param word the state for people
 * @param failsCheck whether {@code group check} fails, whatever the replicas do
 */
record DocumentedProblem(
        String code, String severity, String state, String word, boolean failsHealth, boolean failsCheck) {
    /** The worst first. */
    static final List<DocumentedProblem> ALL = read();

    /** The rows of these problems, the worst first. */
    static List<DocumentedProblem> of(Collection<String> codes) {
        return ALL.stream().filter(row -> codes.contains(row.code)).toList();
    }

    private static List<DocumentedProblem> read() {
        try {
            return Files.readAllLines(Path.of("..", "docs", "monitoring.md")).stream()
                    .dropWhile(line -> !line.equals("## Problems"))
                    .dropWhile(line -> !line.startsWith("| `"))
                    .takeWhile(line -> line.startsWith("| `"))
                    .map(line -> line.replace("`", "").split(" *\\| *", -1))
                    .map(cells -> new DocumentedProblem(
                            cells[1],
                            cells[2],
                            cells[3],
                            cells[4],
                            cells[5].equals("1"),
                            !cells[6].equals("by replicas")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
