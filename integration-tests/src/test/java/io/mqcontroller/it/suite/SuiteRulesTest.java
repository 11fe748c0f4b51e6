package io.mqcontroller.it.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SuiteRulesTest {
    private final List<TestClass> classes = TestClass.findIn(Checkout.root());

    SuiteRulesTest() throws IOException {}

    @Test
    void everyTestBelongsToASuite() {
        assertTrue(classes.stream().anyMatch(test -> test.name().equals("raft.simulation.SimulationTest")));
        assertEquals(List.of(), SuiteRules.violations(classes));
    }

    @Test
    void everyNightlyTestIsInExactlyOneShard() throws Exception {
        List<String> shards = shards();

        assertEquals(Set.copyOf(shards).size(), shards.size(), () -> "a package has the name of a case: " + shards);
        for (TestClass test : classes) {
            if (test.suites().contains(Suite.NIGHTLY)) {
                assertTrue(SuiteRules.shardOf(test).filter(shards::contains).isPresent(), test::name);
            }
        }
        assertEquals(
                List.of("*IT", "io/mqcontroller/raft/**/*IT", "io/mqcontroller/it/scenario/${shard}/*IT"),
                firstValues("it.includes", 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"it/fixtures", "it/scenario", "it/scenario/failover/leases"})
    void aNightlyTestOutsideTheShardsIsNamed(String directory) {
        Path path = Path.of("integration-tests/src/test/java/io/mqcontroller", directory, "LostIT.java");

        List<String> violations =
                SuiteRules.violations(TestClass.findIn(Map.of(path, "package a;\n\nclass LostIT {\n    @Test\n}\n")));

        assertEquals(1, violations.size(), violations::toString);
        assertTrue(violations.getFirst().contains("LostIT.java: no shard runs"), violations::toString);
    }

    /** In the order of {@link Suite}, which must agree with them. The profile "shard" repeats the nightly one. */
    @Test
    void theTagExpressionsOfTheSuitesLeaveNoGapAndDoNotOverlap() throws IOException {
        assertEquals(List.of("!extended & !nightly", "extended & !nightly", "nightly"), firstValues("test.tags", 3));
        assertEquals(
                List.of("basic", "extended & !basic", "!extended & !basic", "!extended & !basic"),
                firstValues("it.tags", 4));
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
    void contributorsAreToldWhenToRunEachShard() throws Exception {
        String page = Files.readString(Checkout.root().resolve("CONTRIBUTING.md"));

        List<String> missing = shards().stream()
                .map(shard -> shard.replaceFirst("-[\\d.]+$", "-*"))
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
        Path directory = Path.of(module, "src/test/java/io/mqcontroller", module);
        List<String> violations = SuiteRules.violations(TestClass.findIn(Map.of(
                directory.resolve("Base.java"),
                "package a;\n\nabstract class Base {\n    @Test\n    " + line + "\n}\n",
                directory.resolve(name + ".java"),
                "package a;\n\nclass " + name + " extends Base {}\n")));

        assertEquals(1, violations.size(), violations::toString);
        assertTrue(violations.get(0).contains(name) && violations.get(0).contains(expected), violations::toString);
    }

    private static List<String> shards() throws IOException, InterruptedException {
        Process list = new ProcessBuilder(Checkout.root().resolve(".ci/nightly").toString(), "--list")
                .redirectErrorStream(true)
                .start();
        String output = new String(list.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, list.waitFor(), output);
        return output.lines().toList();
    }

    private static List<String> firstValues(String property, int count) throws IOException {
        return Pattern.compile("<" + property + ">(.*)</")
                .matcher(Files.readString(Checkout.root().resolve("pom.xml")))
                .results()
                .map(match -> match.group(1).replace("&amp;", "&"))
                .limit(count)
                .toList();
    }
}
