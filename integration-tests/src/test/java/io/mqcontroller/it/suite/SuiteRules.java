package io.mqcontroller.it.suite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds tests that no suite would run. The tag expressions in {@code pom.xml} assign every test that Maven finds to one suite, so a
 * test can drop out only through its name, its location, a misplaced tag or a switch. The rules read sources, because some modules
 * are compiled after this one.
 */
final class SuiteRules {
    private static final Pattern TEST = Pattern.compile("(?m)^ +@(\\w*Test|TestFactory|TestTemplate)\\b");
    private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"?([^\")]*)");
    private static final Pattern SUPERCLASS = Pattern.compile("(?m)^(?:\\w+ )*class \\w+ extends (\\w+)");
    private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?(abstract class|interface) ");
    private static final Pattern SWITCH = Pattern.compile(
            "(?m)^ *(@Disabled|@EnabledIf|(Assumptions\\.)?assume[^;]*(getProperty|getBoolean|getenv))");

    private static final Set<String> UNIT_TAGS = Set.of("extended", "nightly", "stores");
    private static final Set<String> PROCESS_TAGS = Set.of("basic", "nightly", "exclusive", "network", "strace");
    private static final Set<String> MODULES_WITH_FAILSAFE = Set.of("raft", "integration-tests");
    private static final String STORE_TESTS = "broker-agent/src/test/java/io/mqcontroller/agent/rocketmq";

    /** @param path relative to the checkout */
    record Source(Path path, String text) {
        String className() {
            return path.getFileName().toString().replace(".java", "");
        }

        String module() {
            return path.toString().replaceFirst("/src/test/.*", "");
        }
    }

    private SuiteRules() {}

    static List<String> violations(List<Source> sources) {
        List<String> violations = new ArrayList<>();
        for (Source source : sources) {
            String text = withSuperclasses(source, sources);
            if (TEST.matcher(text).find() && !ABSTRACT.matcher(source.text()).find()) {
                problems(source, text).forEach(problem -> violations.add(source.path() + ": " + problem));
            }
        }
        return violations;
    }

    private static List<String> problems(Source source, String text) {
        List<String> problems = new ArrayList<>();
        boolean unit = source.className().endsWith("Test");
        if (!unit && !source.className().matches(".*(IT|OnKubernetes)")) {
            problems.add("Maven does not find this class; end its name with Test, IT or OnKubernetes");
        } else if (!unit && !MODULES_WITH_FAILSAFE.contains(source.module())) {
            problems.add("this module runs no process tests; move the class to integration-tests");
        }
        for (String tag : matches(TAG, text)) {
            if (!(unit ? UNIT_TAGS : PROCESS_TAGS).contains(tag)) {
                problems.add("the tag \"" + tag + "\" has no effect on this kind of test; see docs/testing.md");
            } else if (tag.equals("stores") && !source.path().startsWith(STORE_TESTS)) {
                problems.add("StoreReplicationIT finds store tests only below " + STORE_TESTS);
            }
        }
        if (SWITCH.matcher(text).find()) {
            problems.add("a test is disabled or depends on a switch; tag it \"nightly\" instead");
        }
        return problems;
    }

    private static String withSuperclasses(Source source, List<Source> sources) {
        List<String> superclass = matches(SUPERCLASS, source.text());
        return sources.stream()
                .filter(other -> !superclass.isEmpty() && other != source && superclass.contains(other.className()))
                .map(parent -> withSuperclasses(parent, sources))
                .reduce(source.text(), String::concat);
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
