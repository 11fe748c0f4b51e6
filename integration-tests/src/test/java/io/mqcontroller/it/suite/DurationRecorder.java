package io.mqcontroller.it.suite;

import io.mqcontroller.it.suite.Durations.Entry;
import io.mqcontroller.it.suite.Durations.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the sections of {@code .ci/durations} for which a passed run has left its reports in {@code target/runs}. */
public final class DurationRecorder {
    /** Faster classes would make the file long, and change it with every run. */
    private static final int SLOW_SECONDS = 3;

    private static final Pattern REPORT = Pattern.compile("Time elapsed: ([\\d.]+) s -- in io\\.mqcontroller\\.(\\S+)");

    private DurationRecorder() {}

    /** Runs in the root of a checkout, with only the JDK on its class path. */
    public static void main(String[] args) throws IOException {
        boolean onlyWithinBudget = List.of(args).contains("--within-budget");
        Path file = Path.of(Durations.FILE);
        BudgetRules rules = new BudgetRules(TestClass.findIn(Path.of("").toAbsolutePath()));
        Durations before = Durations.parse(Files.readAllLines(file));
        Durations recorded = before;
        for (Section section : before.sections()) {
            Path run = Path.of("target/runs", section.name());
            if (!Files.exists(run)) {
                continue;
            }
            Section measured = measured(section, Files.readAllLines(run), rules);
            Durations changed = replaced(recorded, measured);
            List<String> added = new ArrayList<>(rules.violations(changed));
            added.removeAll(rules.violations(recorded));
            if (onlyWithinBudget && !added.isEmpty()) {
                System.err.println("NOT RECORDED: " + String.join("; ", added)
                        + ". Unless the machine was busy, record the run with .ci/record-durations.");
            } else {
                System.out.println("[" + section.name() + "] took " + rules.seconds(measured) + " s");
                recorded = changed;
                Files.write(file, recorded.lines());
                Files.delete(run);
            }
        }
        List<String> violations = rules.violations(recorded);
        violations.forEach(System.err::println);
        System.exit(violations.isEmpty() ? 0 : 1);
    }

    private static Durations replaced(Durations durations, Section measured) {
        List<Section> sections = new ArrayList<>(durations.sections());
        sections.replaceAll(section -> section.name().equals(measured.name()) ? measured : section);
        return new Durations(durations.header(), sections);
    }

    /** @param run the seconds of the whole run, and then the last line of each class's report */
    static Section measured(Section before, List<String> run, BudgetRules rules) {
        Map<String, Double> reported = new TreeMap<>();
        for (String line : run) {
            Matcher report = REPORT.matcher(line.replace(",", ""));
            if (report.find()) {
                reported.merge(report.group(2), Double.parseDouble(report.group(1)), Double::sum);
            }
        }
        // A shard's entries also say what it runs, so a run changes only their figures.
        boolean isShard = before.suite() == Suite.NIGHTLY;
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : before.entries()) {
            if (isShard && !entry.name().equals(Durations.OTHER) && !reported.containsKey(entry.name())) {
                entries.add(entry);
            }
        }
        reported.forEach((name, seconds) -> {
            if (isShard
                    ? before.classes().contains(name)
                    : seconds >= SLOW_SECONDS || rules.needsEntry(name, before.suite())) {
                entries.add(new Entry(name, (int) Math.round(seconds), false));
            }
        });
        List<Entry> ran = entries.stream()
                .filter(entry -> reported.containsKey(entry.name()))
                .toList();
        int other = Integer.parseInt(run.get(0)) - rules.seconds(new Section(before.name(), ran));
        entries.add(0, new Entry(Durations.OTHER, Math.max(0, other), false));
        return new Section(before.name(), entries);
    }
}
