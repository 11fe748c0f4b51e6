package io.mqcontroller.jsonviews;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the JSON and the exit code of every {@code mqctl} report with the golden files, for fixed replies and files. */
class MqctlJsonGoldenTest {
    /** A kind is the first argument of Report's constructor, or of a method or constructor that forwards it. */
    private static final Pattern KIND =
            Pattern.compile("\\b(?:Report|report|super)\\(\\s*(?:\\w+ \\? )?\"([A-Z]\\w+)\"(?: : \"([A-Z]\\w+)\")?");

    /** Only the live screen of {@code watch} has this kind. */
    private static final Set<String> WITHOUT_JSON = Set.of("Problems");

    /** Returns the kinds of the printed reports. */
    private static Set<String> runAllCases(Path inputs, Path directory, JsonFacts facts) throws IOException {
        Placeholders placeholders = new Placeholders();
        placeholders.define("$DIR", directory);
        FixtureFiles.writeTo(directory, inputs, placeholders);
        try (FixtureControllers controllers = new FixtureControllers(inputs, placeholders);
                FixtureBroker a = new FixtureBroker(inputs, "a", placeholders);
                FixtureBroker b = new FixtureBroker(inputs, "b", placeholders)) {
            MqctlViews mqctl = new MqctlViews(facts, directory, placeholders);
            for (ViewCase source : ViewCase.read(inputs.resolve("mqctl-cases.txt"))) {
                controllers.select(source.variants());
                a.select(source.variants());
                b.select(source.variants());
                mqctl.run(source, source.words());
            }
            return mqctl.kinds();
        }
    }

    @Test
    void everyKindOfReportHasACaseThatKeepsItsRecordedFields(@TempDir Path directory) throws IOException {
        JsonFacts facts = new JsonFacts();
        Set<String> printed = runAllCases(Fixture.INPUTS, directory, facts);
        GoldenFiles.assertCompatible("json-mqctl", facts.all());

        Set<String> kinds = kindsInSources();
        kinds.removeAll(WITHOUT_JSON);

        assertEquals(Set.of(), without(kinds, printed), "add a case to mqctl-cases.txt for each of these kinds");
        assertEquals(
                Set.of(), without(printed, kinds), "WITHOUT_JSON lists these kinds, or the pattern KIND misses them");
    }

    private static Set<String> without(Set<String> all, Set<String> removed) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(removed);
        return rest;
    }

    private static Set<String> kindsInSources() throws IOException {
        Set<String> kinds = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/mqcontroller/mqctl"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                KIND.matcher(Files.readString(file))
                        .results()
                        .flatMap(match -> Stream.of(match.group(1), match.group(2)))
                        .filter(Objects::nonNull)
                        .forEach(kinds::add);
            }
        }
        return kinds;
    }
}
