package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.controller.reports.StepKind;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Explanation.Why;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Survival;
import io.mqcontroller.controller.state.Truncation;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.server.http.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** Holds the texts of the console's page to its languages, and the page to its texts. */
class TextsTest {
    private static final Path FOLDER = Path.of("src/main/resources/console");
    private static final Set<String> LANGUAGES = Set.of("en", "zh");
    private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/|(?<!:)//[^\n]*", Pattern.DOTALL);

    /** A key where a script names it; keys of the browser's store begin with the product's name. */
    private static final Pattern KEY_IN_SCRIPT = Pattern.compile("'((?!mqcontroller)[a-z]+\\.[a-z-]+)'");

    private static final Pattern KEY_IN_PAGE =
            Pattern.compile(" data-(?:text|title|placeholder|aria-label)=\"([^\"]+)\"");
    private static final Pattern SENTENCE = Pattern.compile("['`][A-Z][a-z]+(?: [a-z]+)+");

    @Test
    void eachTextExistsInEachLanguageWithTheSameHoles() throws IOException {
        table("js/texts.js").forEach((key, byLanguage) -> {
            assertEquals(LANGUAGES, byLanguage.keySet(), key);
            byLanguage.forEach((language, text) -> assertFalse(text.isBlank(), key + " in " + language));
            assertEquals(holesOf(byLanguage.get("en")), holesOf(byLanguage.get("zh")), key);
        });
    }

    @Test
    void eachCauseOfAnEventIsTranslatedByItsCode() throws IOException {
        table("js/said.js").forEach((language, said) -> {
            for (EventCause code : EventCause.values()) {
                String cause = "CAUSE_" + code;
                assertFalse(said.getOrDefault(cause, "").isBlank(), cause + " in " + language);
            }
        });
    }

    @Test
    void eachProblemAndReasonAndWhatToDoIsTranslated() throws IOException {
        Set<String> codes = Stream.of(Reason.values(), Effect.values(), StepKind.values())
                .flatMap(Stream::of)
                .map(Enum::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Stream.of(Why.values()).forEach(why -> codes.add("WHY_" + why));
        Stream.of(Survival.Failure.values()).forEach(failure -> codes.add("FAILURE_" + failure));
        Stream.of(Survival.Obstacle.values()).forEach(obstacle -> codes.add("OBSTACLE_" + obstacle));
        // The page words these two headlines itself.
        codes.removeAll(Set.of(Effect.LOST_MESSAGES.name(), Effect.NO_FAILOVER.name()));
        Health.ready(List.of(), () -> null, () -> MemberState.VOTER, () -> false, () -> false, FOLDER)
                .forEach(check -> codes.add("CHECK_" + check.name()));
        codes.removeAll(table("js/said.js").get("zh").keySet());
        assertEquals(Set.of(), codes);
    }

    @Test
    void aPhraseKeepsItsValuesInEachLanguage() throws IOException {
        table("js/phrases.js")
                .values()
                .forEach(phrases ->
                        phrases.forEach((template, wording) -> assertEquals(holesOf(template), holesOf(wording))));
    }

    /** The page recognizes these sentences by their words, so a rewording must reach its templates. */
    @Test
    void eachSentenceOfALossHasATemplate() throws IOException {
        Set<String> templates = table("js/phrases.js").get("zh").keySet();
        for (MessageLoss.State state : MessageLoss.State.values()) {
            for (int n = 0; n < 3; n++) {
                Optional<MessageLoss.Estimate> estimate = Optional.of(new MessageLoss.Estimate(2, n, false));
                Truncation tail = new Truncation(
                        "t",
                        "",
                        1,
                        0,
                        1,
                        1,
                        n,
                        2048,
                        0,
                        0,
                        1,
                        1,
                        List.of(),
                        0,
                        Truncation.Acknowledged.POSSIBLE,
                        Truncation.State.OPEN,
                        n / 2,
                        "");
                for (Optional<Truncation> counted : List.of(Optional.of(tail), Optional.<Truncation>empty())) {
                    String sentence = new MessageLoss(new BrokerId(1), state, 1, estimate, counted).text();
                    assertTrue(matches(templates, sentence), sentence);
                }
            }
        }
    }

    private static boolean matches(Set<String> templates, String sentence) {
        return templates.stream().anyMatch(template -> {
            Matcher match = Pattern.compile(Pattern.quote(template).replaceAll("\\{(\\w+)}", "\\\\E(?<$1>.+?)\\\\Q"))
                    .matcher(sentence);
            return match.matches() && (!template.contains("{phrase}") || matches(templates, match.group("phrase")));
        });
    }

    @Test
    void thePageUsesTheTextsOfTheTableAndAllOfThem() throws IOException {
        Set<String> used = new TreeSet<>(found(KEY_IN_PAGE, Files.readString(FOLDER.resolve("index.html"))));
        for (String script : scripts()) {
            used.addAll(found(KEY_IN_SCRIPT, script));
        }
        assertEquals(table("js/texts.js").keySet(), used);
    }

    @Test
    void noTextStandsAnywhereElse() throws IOException {
        for (String script : scripts()) {
            assertEquals(Set.of(), found(SENTENCE, script));
        }
        String page = Files.readString(FOLDER.resolve("index.html"))
                .replaceAll("(?s)<(title|noscript|kbd|option)\\b.*?</\\1>", "")
                .replaceAll("(?s)<[^>]*>", "");
        assertEquals("mqcontroller", page.strip().replaceAll("\\s+", " "));
    }

    /** The scripts without their comments, and without the tables of texts. */
    private static List<String> scripts() {
        return ConsoleFiles.NAMES.stream()
                .filter(name -> name.startsWith("js/") && !name.matches("js/(texts|said|phrases)\\.js"))
                .map(name -> COMMENT.matcher(read(name)).replaceAll(""))
                .toList();
    }

    private static String read(String name) {
        try {
            return Files.readString(FOLDER.resolve(name));
        } catch (IOException e) {
            throw new AssertionError(name, e);
        }
    }

    private static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(match.groupCount()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> holesOf(String text) {
        return Pattern.compile("\\{\\w+}")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The table in a script, which is JSON with texts in two levels. */
    private static SortedMap<String, Map<String, String>> table(String name) throws IOException {
        String script = read(name);
        String content = script.substring(script.indexOf("= {") + 2, script.lastIndexOf(';'));
        SortedMap<String, Map<String, String>> table = new TreeMap<>();
        JsonFactory strict = JsonFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
        try (JsonParser json = strict.createParser(ObjectReadContext.empty(), content)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                Map<String, String> inner = table.computeIfAbsent(json.currentName(), key -> new TreeMap<>());
                json.nextToken();
                while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                    inner.put(json.currentName(), json.nextStringValue());
                }
            }
        }
        return table;
    }
}
