package io.mqcontroller.it.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SuiteRulesTest {
    private final List<TestClass> classes = TestClass.findIn(Checkout.root());
    private final Durations durations =
            Durations.parse(Files.readAllLines(Checkout.root().resolve(Durations.FILE)));

    SuiteRulesTest() throws IOException {}

    @Test
    void everyTestBelongsToASuite() {
        assertTrue(classes.stream().anyMatch(test -> test.name().equals("raft.simulation.SimulationTest")));
        assertEquals(List.of(), SuiteRules.violations(classes));
    }

    @Test
    void everySlowClassIsRecordedAndEverySuiteIsWithinItsBudget() {
        assertEquals(List.of(), new BudgetRules(classes).violations(durations), Durations.FILE);
    }

    /** In the order of {@link Suite}, which must agree with them. */
    @Test
    void theTagExpressionsOfTheSuitesLeaveNoGapAndDoNotOverlap() throws IOException {
        assertEquals(List.of("!extended & !nightly", "extended & !nightly", "nightly"), expressions("test.tags"));
        assertEquals(List.of("basic", "extended & !basic", "!extended & !basic"), expressions("it.tags"));
    }

    @Test
    void everyKnownFaultNamesATestThatASuiteRuns() throws IOException {
        try (Stream<Path> files = Files.list(Checkout.root().resolve("integration-tests/src/test/known-faults"))) {
            List<Path> patches = files.toList();
            assertFalse(patches.isEmpty());
            for (Path patch : patches) {
                assertTrue(SuiteRules.nameATest(Files.readAllLines(patch).get(1), classes), patch::toString);
            }
        }
        assertFalse(SuiteRules.nameATest("-Dit.test=RemovedIT", classes));
        assertFalse(SuiteRules.nameATest("-Dit.test=FailoverIT#removed", classes));
    }

    @Test
    void contributorsAreToldWhenToRunEachShard() throws IOException {
        String page = Files.readString(Checkout.root().resolve("CONTRIBUTING.md"));

        List<String> missing = durations.sections().stream()
                .filter(section -> section.suite() == Suite.NIGHTLY)
                .map(section -> section.name().replaceFirst("-[\\d.]+$", "-*"))
                .filter(shard -> !page.contains("`" + shard + "`"))
                .toList();

        assertEquals(List.of(), missing);
    }

    @ParameterizedTest
    @CsvSource({
        "raft,  Checks,  '',                          Maven does not find",
        "proto, LostIT,  '',                          runs no process tests",
        "raft,  OneIT,   '@Tag(\"nigthly\")',         has no effect",
        "raft,  OneTest, '@Tag(\"basic\")',           has no effect",
        "raft,  OneTest, '@Tag(\"stores\")',          only below",
        "raft,  OneTest, '@Disabled',                 is disabled",
        "raft,  OneIT,   '@EnabledIfSystemProperty',  depends on a switch",
        "raft,  OneIT,   'assumeTrue(getBoolean(x))', depends on a switch",
    })
    void aTestThatWouldDropOutIsNamed(String module, String name, String line, String expected) {
        Path directory = Path.of(module, "src/test/java");
        List<String> violations = SuiteRules.violations(TestClass.findIn(Map.of(
                directory.resolve("Base.java"),
                "package a;\n\nabstract class Base {\n    @Test\n    " + line + "\n}\n",
                directory.resolve(name + ".java"),
                "package a;\n\nclass " + name + " extends Base {}\n")));

        assertEquals(1, violations.size(), violations::toString);
        assertTrue(violations.get(0).contains(name) && violations.get(0).contains(expected), violations::toString);
    }

    private static List<String> expressions(String property) throws IOException {
        return Pattern.compile("<" + property + ">(.*)</")
                .matcher(Files.readString(Checkout.root().resolve("pom.xml")))
                .results()
                .map(match -> match.group(1).replace("&amp;", "&"))
                .limit(3)
                .toList();
    }
}
