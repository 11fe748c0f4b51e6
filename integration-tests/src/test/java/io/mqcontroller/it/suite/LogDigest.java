package io.mqcontroller.it.suite;

import io.mqcontroller.it.process.GrowingFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Condenses the logs of a test: the controllers' last events in one timeline, then the end of each other log. */
final class LogDigest {
    private static final int EVENTS = 60;
    private static final int LINES_PER_LOG = 15;
    private static final int LINE_LENGTH = 260;
    private static final Pattern EVENT = Pattern.compile("^\\d{4}-\\S+Z .* event=");

    /** RocketMQ's routine lines and stack frames would hide the agent's, and its own warnings. */
    private static final Pattern NOISE = Pattern.compile(
            "^[\\d:.]{12} INFO (?!.* - agent: )|^\\tat (?!io\\.mqcontroller)|PopReviveService|hardware address| \\|-");

    private LogDigest() {}

    /** @param since logs that were last written before this belong to earlier tests, except for their events */
    static String of(Path directory, Instant since) throws IOException {
        List<String> events = new ArrayList<>();
        StringBuilder ends = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path log : files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                List<String> others = new ArrayList<>();
                for (String line : new GrowingFile(log).lines()) {
                    if (EVENT.matcher(line).find()) {
                        int time = line.indexOf(' ');
                        events.add(line.substring(0, time) + " " + log.getFileName() + line.substring(time));
                    } else if (!line.isBlank() && !NOISE.matcher(line).find()) {
                        others.add(line);
                    }
                }
                // File times are coarser than the clock.
                if (Files.getLastModifiedTime(log).toInstant().isAfter(since.minusSeconds(1))) {
                    ends.append(section(directory.relativize(log).toString(), others, LINES_PER_LOG));
                }
            }
        }
        return section("events", events.stream().sorted().toList(), EVENTS) + ends;
    }

    private static String section(String title, List<String> lines, int limit) {
        if (lines.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("-- " + title + "\n");
        for (String line : lines.subList(Math.max(0, lines.size() - limit), lines.size())) {
            text.append(line, 0, Math.min(line.length(), LINE_LENGTH)).append('\n');
        }
        return text.toString();
    }
}
