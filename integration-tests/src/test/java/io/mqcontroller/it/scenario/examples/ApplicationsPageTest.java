package io.mqcontroller.it.scenario.examples;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the page with the sources of the examples, without building them. */
class ApplicationsPageTest {
    private static final Path EXAMPLES = Checkout.root().resolve("examples");
    private static final Map<String, String> STARTER_PROPERTIES = Map.of(
            "sendMsgTimeout", "send-message-timeout",
            "retryTimesWhenSendFailed", "retry-times-when-send-failed",
            "retryTimesWhenSendAsyncFailed", "retry-times-when-send-async-failed");

    @ParameterizedTest
    @ValueSource(strings = {ApplicationsPage.ENGLISH, ApplicationsPage.CHINESE})
    void eachSnippetIsPartOfAnExample(String page) throws IOException {
        String sources = unindented(sourcesOf("java") + sourcesOf("spring-boot"));
        List<String> snippets = ApplicationsPage.read(page).snippets();

        assertFalse(snippets.isEmpty());
        for (String snippet : snippets) {
            assertTrue(sources.contains(unindented(snippet)), "no example contains:\n" + snippet);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "spring-boot"})
    void eachExampleHasEachRecommendedSetting(String example) throws IOException {
        String sources = sourcesOf(example);
        Map<String, String> settings =
                ApplicationsPage.read(ApplicationsPage.ENGLISH).settings();

        assertFalse(settings.isEmpty());
        assertEquals(settings, ApplicationsPage.read(ApplicationsPage.CHINESE).settings());
        settings.forEach((name, value) -> {
            String names = name + "|" + STARTER_PROPERTIES.getOrDefault(name, name);
            Pattern assignment = Pattern.compile("(?i)(" + names + ")[(=:] ?" + value + "\\b");
            assertTrue(assignment.matcher(sources).find(), example + " does not set " + name + " to " + value);
        });
    }

    private static String sourcesOf(String example) throws IOException {
        StringBuilder sources = new StringBuilder(Files.readString(EXAMPLES.resolve("run")));
        sources.append(Files.readString(EXAMPLES.resolve(example + "/pom.xml")));
        try (Stream<Path> files = Files.walk(EXAMPLES.resolve(example + "/src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }
        return sources.toString();
    }

    private static String unindented(String code) {
        return code.replaceAll("(?m)^ +", "");
    }
}
