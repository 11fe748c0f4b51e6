package io.mqcontroller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A guarantee in {@code docs/design/invariants.md} must not outlive its test. */
class InvariantsPageTest {
    private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(?:Test|IT))(?:#(\\w+))?`");

    @Test
    void eachTestThatThePageNamesExists() throws IOException {
        Map<String, List<Path>> sources = new HashMap<>();
        for (String module : List.of("proto", "raft", "controller-server", "broker-agent", "integration-tests")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/test/java"))) {
                files.forEach(file -> sources.computeIfAbsent(file.getFileName().toString(), name -> new ArrayList<>())
                        .add(file));
            }
        }
        List<MatchResult> named = NAMED_TEST
                .matcher(Files.readString(Path.of("../docs/design/invariants.md")))
                .results()
                .toList();
        List<String> missing = new ArrayList<>();
        for (MatchResult test : named) {
            boolean found = false;
            for (Path source : sources.getOrDefault(test.group(1) + ".java", List.of())) {
                found |= test.group(2) == null || Files.readString(source).contains("void " + test.group(2) + "(");
            }
            if (!found) {
                missing.add(test.group());
            }
        }
        assertTrue(named.size() > 20, "found only " + named.size());
        assertEquals(List.of(), missing);
    }
}
