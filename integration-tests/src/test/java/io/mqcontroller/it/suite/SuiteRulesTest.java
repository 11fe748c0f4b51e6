package io.mqcontroller.it.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.suite.SuiteRules.Source;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuiteRulesTest {
    @Test
    void everyTestBelongsToASuite() throws IOException {
        List<Source> sources = testSources(Checkout.root());

        assertTrue(sources.stream().anyMatch(source -> source.className().equals("SimulationTest")));
        assertEquals(List.of(), SuiteRules.violations(sources));
    }

    /** In the order of {@code pom.xml}: the default suite, the extended one and the nightly one. */
    @Test
    void theTagExpressionsOfTheSuitesLeaveNoGapAndDoNotOverlap() throws IOException {
        assertEquals(List.of("!extended & !nightly", "extended & !nightly", "nightly"), expressions("test.tags"));
        assertEquals(List.of("basic & !nightly", "!basic & !nightly", "nightly"), expressions("it.tags"));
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
        List<String> violations = SuiteRules.violations(List.of(
                new Source(directory.resolve("Base.java"), "abstract class Base {\n    @Test\n    " + line + "\n}\n"),
                new Source(directory.resolve(name + ".java"), "class " + name + " extends Base {}\n")));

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

    private static List<Source> testSources(Path root) throws IOException {
        List<Source> sources = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return Set.of("target", "node_modules", ".git").contains(String.valueOf(directory.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.toString().matches(".*/src/test/.*\\.java")) {
                    sources.add(new Source(root.relativize(file), Files.readString(file)));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }
}
