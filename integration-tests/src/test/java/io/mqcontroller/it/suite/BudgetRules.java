package io.mqcontroller.it.suite;

import io.mqcontroller.it.suite.Durations.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the recorded durations: every slow class has one, and their sums are within the budgets. It measures nothing. */
final class BudgetRules {
    private static final int VERIFY_SECONDS = 5 * 60;
    private static final int RUN_SECONDS = 30 * 60;
    private static final int SHARD_SECONDS = 25 * 60;
    private static final int KUBERNETES_SECONDS = 75 * 60;

    private final List<TestClass> classes;
    private final Set<String> exclusive;

    BudgetRules(List<TestClass> classes) {
        this.classes = classes;
        exclusive = classes.stream()
                .filter(test -> test.tags().contains("exclusive"))
                .map(TestClass::name)
                .collect(Collectors.toSet());
    }

    List<String> violations(Durations durations) {
        List<String> violations = new ArrayList<>();
        for (Suite suite : Suite.values()) {
            violations.addAll(wrongEntries(durations, suite));
        }
        for (Section section : durations.sections()) {
            int seconds = secondsOfCommand(durations, section);
            if (seconds > budget(section)) {
                violations.add(
                        "[%s] takes %d s, but its budget is %d s; move tests to a nightly shard that has time left"
                                .formatted(section.name(), seconds, budget(section)));
            }
        }
        return violations;
    }

    /** Whether a class needs an entry in this suite, however fast it was. Only unit tests of the default suite are presumed fast. */
    boolean needsEntry(String name, Suite suite) {
        return classes.stream()
                .anyMatch(test -> test.name().equals(name)
                        && test.suites().contains(suite)
                        && (test.isProcessTest() || suite != Suite.DEFAULT));
    }

    int seconds(Section section) {
        return section.seconds(exclusive);
    }

    private List<String> wrongEntries(Durations durations, Suite suite) {
        List<String> violations = new ArrayList<>();
        Map<String, String> sectionOfClass = new TreeMap<>();
        for (Section section : durations.sections()) {
            for (String name : section.suite() == suite ? section.classes() : List.<String>of()) {
                String earlier = sectionOfClass.put(name, section.name());
                if (earlier != null) {
                    violations.add(
                            "%s is in [%s] and again in [%s]; keep one".formatted(name, earlier, section.name()));
                }
            }
        }
        for (TestClass test : classes) {
            if (test.suites().contains(suite)
                    && sectionOfClass.remove(test.name()) == null
                    && needsEntry(test.name(), suite)) {
                violations.add("%s has no entry; add \"~SECONDS %s\" to %s, whose next pass records the real time"
                        .formatted(test.name(), test.name(), placeOf(suite)));
            }
        }
        sectionOfClass.forEach((name, section) ->
                violations.add("%s has no test that [%s] runs; remove or move its entry".formatted(name, section)));
        return violations;
    }

    /** {@code .ci/run} includes the default suite. */
    private int secondsOfCommand(Durations durations, Section section) {
        return durations.sections().stream()
                .filter(other ->
                        other.equals(section) || (section.suite() == Suite.EXTENDED && other.suite() == Suite.DEFAULT))
                .mapToInt(this::seconds)
                .sum();
    }

    private static int budget(Section section) {
        return switch (section.suite()) {
            case DEFAULT -> VERIFY_SECONDS;
            case EXTENDED -> RUN_SECONDS;
            case NIGHTLY -> section.name().equals("kubernetes") ? KUBERNETES_SECONDS : SHARD_SECONDS;
        };
    }

    private static String placeOf(Suite suite) {
        return switch (suite) {
            case DEFAULT -> "[verify]";
            case EXTENDED -> "[run]";
            case NIGHTLY -> "a nightly shard";
        };
    }
}
