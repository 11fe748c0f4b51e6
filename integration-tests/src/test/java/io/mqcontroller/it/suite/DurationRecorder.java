package io.mqcontroller.it.suite;

import io.mqcontroller.it.process.Checkout;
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

    public static void main(String[] args) throws IOException {
        Path file = Checkout.root().resolve(Durations.FILE);
        BudgetRules rules = new BudgetRules(TestClass.findIn(Checkout.root()));
        Durations before = Durations.parse(Files.readAllLines(file));
        List<Section> sections = new ArrayList<>();
        for (Section section : before.sections()) {
            Path run = Checkout.root().resolve("target/runs").resolve(section.name());
            if (Files.exists(run)) {
                Section measured = measured(section, Files.readAllLines(run), rules);
                System.out.println("[" + section.name() + "] took " + rules.seconds(measured) + " s");
                sections.add(measured);
            } else {
                sections.add(section);
            }
        }
        Durations after = new Durations(before.header(), sections);
        Files.write(file, after.lines());
        List<String> violations = rules.violations(after);
        violations.forEach(System.err::println);
        System.exit(violations.isEmpty() ? 0 : 1);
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
