package io.mqcontroller.it.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes {@code .ci/durations}, which has a section for each part of {@code .ci/run} and for each nightly shard.
 *
 * @param header the comment at the top of the file
 */
record Durations(List<String> header, List<Section> sections) {
    static final String FILE = ".ci/durations";
    /** The entry for the time that no listed class accounts for: builds, linters, fast classes and idle forks. */
    static final String OTHER = "(other)";

    private static final Pattern TITLE = Pattern.compile("\\[([\\w.-]+)]");
    private static final Pattern ENTRY = Pattern.compile("(~?)(\\d{1,6})\\s+(\\S+)");

    record Entry(String name, int seconds, boolean estimated) {}

    record Section(String name, List<Entry> entries) {
        Suite suite() {
            return switch (name) {
                case "verify" -> Suite.DEFAULT;
                case "run" -> Suite.EXTENDED;
                default -> Suite.NIGHTLY;
            };
        }

        List<String> classes() {
            return entries.stream()
                    .map(Entry::name)
                    .filter(entry -> !entry.equals(OTHER))
                    .toList();
        }

        /** The time that the section takes. Two classes run at a time, so a class counts half unless it is exclusive. */
        int seconds(Set<String> exclusive) {
            int halves = entries.stream()
                    .mapToInt(entry -> entry.name().equals(OTHER) || exclusive.contains(entry.name())
                            ? 2 * entry.seconds()
                            : entry.seconds())
                    .sum();
            return halves / 2;
        }
    }

    static Durations parse(List<String> lines) {
        List<String> header =
                lines.stream().takeWhile(line -> line.startsWith("#")).toList();
        List<Section> sections = new ArrayList<>();
        for (int i = header.size(); i < lines.size(); i++) {
            String line = lines.get(i).strip();
            Matcher title = TITLE.matcher(line);
            Matcher entry = ENTRY.matcher(line);
            if (title.matches()) {
                sections.add(new Section(title.group(1), new ArrayList<>()));
            } else if (entry.matches() && !sections.isEmpty()) {
                boolean estimated = !entry.group(1).isEmpty();
                sections.get(sections.size() - 1)
                        .entries()
                        .add(new Entry(entry.group(3), Integer.parseInt(entry.group(2)), estimated));
            } else if (!line.isEmpty()) {
                throw new IllegalArgumentException(
                        FILE + ":" + (i + 1) + ": expected \"[SECTION]\" or \"SECONDS CLASS\", not \"" + line + "\"");
            }
        }
        return new Durations(header, sections);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(header);
        for (Section section : sections) {
            lines.add("");
            lines.add("[" + section.name() + "]");
            for (Entry entry : section.entries()) {
                lines.add("%5s %s".formatted((entry.estimated() ? "~" : "") + entry.seconds(), entry.name()));
            }
        }
        return lines;
    }
}
