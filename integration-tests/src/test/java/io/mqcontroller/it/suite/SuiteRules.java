package io.mqcontroller.it.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds tests that no suite would run. The tag expressions in {@code pom.xml} assign every test that Maven finds to one suite, so a
 * test can drop out only through its name, its location, a misplaced tag, a switch, or by being in no shard.
 */
final class SuiteRules {
    private static final Pattern SWITCH =
            Pattern.compile("\n *(@Disabled|@EnabledIf|(Assumptions\\.)?assume[^;]*(getProperty|getBoolean|getenv))");
    private static final Pattern NAMED_TEST = Pattern.compile("-D(?:it\\.)?test=(\\w+)(?:#(\\w+))?");

    private static final Pattern SCENARIO =
            Pattern.compile("integration-tests/src/test/java/io/mqcontroller/it/scenario/(\\w+)/\\w+IT\\.java");

    private static final Set<String> UNIT_TAGS = Set.of("extended", "nightly", "stores");
    private static final Set<String> PROCESS_TAGS = Set.of("basic", "extended", "exclusive", "network", "strace");
    private static final Set<String> MODULES_WITH_FAILSAFE = Set.of("raft", "integration-tests");
    private static final Path RAFT_TESTS = Path.of("raft/src/test/java/io/mqcontroller/raft");
    private static final Path STORE_TESTS = Path.of("broker-agent/src/test/java/io/mqcontroller/agent");

    private SuiteRules() {}

    static List<String> violations(List<TestClass> classes) {
        return classes.stream()
                .flatMap(test -> problems(test).stream().map(problem -> test.path() + ": " + problem))
                .toList();
    }

    /** Whether these Maven options name a test that a suite runs. */
    static boolean nameATest(String options, List<TestClass> classes) {
        Matcher named = NAMED_TEST.matcher(options);
        return named.find()
                && classes.stream()
                        .filter(test -> test.simpleName().equals(named.group(1)))
                        .filter(test -> named.group(2) == null || test.text().contains(" " + named.group(2) + "("))
                        .anyMatch(test -> !test.suites().isEmpty());
    }

    /** The shard that runs a class's nightly tests, by the includes of the profiles "nightly" and "shard". */
    static Optional<String> shardOf(TestClass test) {
        if (test.isUnitTest() || test.path().startsWith(RAFT_TESTS)) {
            return Optional.of("modules");
        }
        Matcher scenario = SCENARIO.matcher(test.path().toString());
        return scenario.matches() ? Optional.of(scenario.group(1)) : Optional.empty();
    }

    private static List<String> problems(TestClass test) {
        List<String> problems = new ArrayList<>();
        if (!test.simpleName().matches(".*(Test|IT|OnKubernetes)")) {
            problems.add("Maven does not find this class; end its name with Test, IT or OnKubernetes");
        } else if (!test.isUnitTest() && !MODULES_WITH_FAILSAFE.contains(test.module())) {
            problems.add("this module runs no process tests; move the class to integration-tests");
        } else if (test.suites().contains(Suite.NIGHTLY) && shardOf(test).isEmpty()) {
            problems.add("no shard runs this class; move it to a package directly below io.mqcontroller.it.scenario");
        }
        for (String tag : test.tags()) {
            if (!(test.isUnitTest() ? UNIT_TAGS : PROCESS_TAGS).contains(tag)) {
                problems.add("the tag \"" + tag + "\" has no effect on this kind of test; see docs/design/testing.md");
            } else if (tag.equals("stores") && !test.path().startsWith(STORE_TESTS)) {
                problems.add("StoreReplicationIT finds store tests only below " + STORE_TESTS);
            }
        }
        if (SWITCH.matcher(test.text()).find()) {
            problems.add("a test is disabled or depends on a switch; move it to the nightly suite instead");
        }
        return problems;
    }
}
