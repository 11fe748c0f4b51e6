package io.mqcontroller.it.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each Chinese page has an English original with the same commands, keys and names. */
class TranslatedPagesTest {
    private static final Path DOCS = Checkout.root().resolve("docs");
    private static final Path CHINESE = DOCS.resolve("zh-CN");
    private static final Pattern BLOCK =
            Pattern.compile("^ *```(\\w*)\\n(.*?)^ *```", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** The pages that must have a translation, beside all runbooks. */
    private static final Set<String> OTHERS = Set.of(
            "applications.md",
            "brokers.md",
            "concepts.md",
            "performance.md",
            "guarantees.md",
            "install.md",
            "kubernetes.md",
            "limits.md",
            "planning.md",
            "monitoring.md",
            "operations.md",
            "security.md",
            "migration.md");

    @Test
    void eachOfThesePagesExistsInBothLanguages() throws IOException {
        Set<String> untranslated = new TreeSet<>(OTHERS);
        pagesIn(DOCS.resolve("runbooks")).forEach(page -> untranslated.add("runbooks/" + page));
        untranslated.removeAll(pagesIn(CHINESE));
        assertEquals(Set.of(), untranslated);
    }

    @Test
    void bothSayTheSameCommandsKeysAndNames() throws IOException {
        SortedMap<String, Set<String>> english = new TreeMap<>();
        SortedMap<String, Set<String>> chinese = new TreeMap<>();
        english.put("README.md", codeIn(Checkout.root().resolve("README.md")));
        chinese.put("README.md", codeIn(Checkout.root().resolve("README.zh-CN.md")));
        for (String page : pagesIn(CHINESE)) {
            english.put(page, codeIn(DOCS.resolve(page)));
            chinese.put(page, codeIn(CHINESE.resolve(page)));
        }
        english.forEach((page, code) -> assertEquals(code, chinese.get(page), page));
    }

    private static Set<String> pagesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .map(file -> folder.relativize(file).toString())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /** Returns the lines of code blocks and the text between backticks. Comments and diagrams are translated, so they are left out. */
    private static Set<String> codeIn(Path page) throws IOException {
        String text = Files.readString(page);
        Set<String> code = BLOCK.matcher(text)
                .results()
                .filter(block -> !block.group(1).equals("mermaid"))
                .flatMap(block -> block.group(2).lines())
                .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        CODE.matcher(BLOCK.matcher(text).replaceAll(""))
                .results()
                .map((MatchResult match) -> match.group(1).replaceAll("\\s+", " "))
                .forEach(code::add);
        return code;
    }
}
