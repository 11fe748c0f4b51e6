package io.mqcontroller.it.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.suite.Durations.Entry;
import io.mqcontroller.it.suite.Durations.Section;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetRulesTest {
    private static final String TEST = "    @Test\n";
    private static final BudgetRules RULES = new BudgetRules(List.of(
            testClass("FastTest", TEST),
            testClass("SlowTest", "@Tag(\"extended\")\n" + TEST),
            testClass("BasicIT", "@Tag(\"basic\")\n" + TEST),
            testClass("AloneIT", "@Tag(\"exclusive\")\n" + TEST),
            testClass("MixedIT", TEST + "    @Tag(\"extended\")\n\n" + TEST)));

    /** Each section uses all of its budget. */
    private static final String FULL = """
            # A comment.

            [verify]
              200 (other)
              200 a.BasicIT

            [run]
             1000 (other)
              400 a.MixedIT
              600 a.SlowTest

            [shard]
             1400 a.AloneIT
             ~200 a.MixedIT

            [kubernetes]
             4500 (other)
            """;

    @Test
    void aSuiteMayUseAllOfItsBudget() {
        assertEquals(List.of(), RULES.violations(parse(FULL)));
    }

    @ParameterizedTest
    @CsvSource({
        "200 a.BasicIT,  202 a.BasicIT,                '[verify] takes 301 s, but its budget is 300 s'",
        "200 a.BasicIT,  202 a.BasicIT,                '[run] takes 1801 s'",
        "600 a.SlowTest, 602 a.SlowTest,               '[run] takes 1801 s, but its budget is 1800 s'",
        "1400 a.AloneIT, 1401 a.AloneIT,               '[shard] takes 1501 s, but its budget is 1500 s'",
        "200 a.BasicIT,  '',                           'add \"~SECONDS a.BasicIT\" to [verify]'",
        "600 a.SlowTest, '',                           'add \"~SECONDS a.SlowTest\" to [run]'",
        "1400 a.AloneIT, '',                           'add \"~SECONDS a.AloneIT\" to a nightly shard'",
        "~200 a.MixedIT, '',                           'add \"~SECONDS a.MixedIT\" to a nightly shard'",
        "4500 (other),   1 a.AloneIT,                  'a.AloneIT is in [shard] and again in [kubernetes]'",
        "1000 (other),   1 a.RemovedIT,                'a.RemovedIT has no test that [run] runs'",
        "1000 (other),   1 a.AloneIT,                  'a.AloneIT has no test that [run] runs'",
    })
    void aViolationIsNamed(String entry, String replacement, String expected) {
        List<String> violations = RULES.violations(parse(FULL.replace(entry, replacement)));

        assertTrue(violations.stream().anyMatch(violation -> violation.contains(expected)), violations::toString);
    }

    @Test
    void theFileIsWrittenAsItWasRead() {
        assertEquals(FULL.lines().toList(), parse(FULL).lines());
    }

    @Test
    void aMalformedLineIsNamed() {
        Exception failure = assertThrows(IllegalArgumentException.class, () -> parse("[run]\na.SlowTest 600"));

        assertTrue(String.valueOf(failure.getMessage()).startsWith(".ci/durations:2: expected"), failure::getMessage);
    }

    @Test
    void aRecordedSuiteListsItsSlowClassesAndSumsToTheTimeOfTheRun() {
        Section verify = parse(FULL).sections().get(0);

        Section fast = measured(verify, "100", report("a.FastTest", "0.400"), report("a.BasicIT", "0.2"));
        Section slow = measured(verify, "100", report("a.FastTest", "9.7"), report("a.BasicIT", "30.1"));

        assertEquals(List.of("a.BasicIT"), fast.classes());
        assertEquals(List.of(entry("(other)", 80), entry("a.BasicIT", 30), entry("a.FastTest", 10)), slow.entries());
        assertEquals(100, RULES.seconds(slow));
    }

    @Test
    void aRecordedShardKeepsItsClasses() {
        Section shard = parse(FULL).sections().get(2);

        Section measured = measured(shard, "1300", report("a.AloneIT", "1,234"), report("a.SlowTest", "20.0"));

        assertEquals(
                List.of(entry("(other)", 66), new Entry("a.MixedIT", 200, true), entry("a.AloneIT", 1234)),
                measured.entries());
    }

    private static Section measured(Section before, String... run) {
        return DurationRecorder.measured(before, List.of(run), RULES);
    }

    private static String report(String name, String seconds) {
        return "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: " + seconds
                + " s -- in io.mqcontroller." + name;
    }

    private static Entry entry(String name, int seconds) {
        return new Entry(name, seconds, false);
    }

    private static Durations parse(String text) {
        return Durations.parse(text.lines().toList());
    }

    private static TestClass testClass(String name, String text) {
        return TestClass.parse(
                Path.of("raft/src/test/java/io/mqcontroller/a", name + ".java"), "package a;\n\n" + text);
    }
}
