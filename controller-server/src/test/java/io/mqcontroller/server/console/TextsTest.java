package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.controller.decide.StopReason;
import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.controller.history.FailoverLosses;
import io.mqcontroller.controller.history.OperatorAction;
import io.mqcontroller.controller.state.Explanation.Why;
import io.mqcontroller.controller.state.GroupCondition;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Survival;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.controller.status.ProblemWords;
import io.mqcontroller.controller.status.StepKind;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.server.http.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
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
    void eachCodeOfTheControllersHasAChineseText() throws IOException {
        Map<String, Set<String>> codes = new TreeMap<>();
        codes.put("ACTION", names(OperatorAction.values()));
        codes.put("CAUSE", names(EventCause.values()));
        codes.put("CONSOLE", names(ConsoleMessage.values()));
        codes.put("FAILURE", names(Survival.Failure.values()));
        codes.put("LOSS_STATE", names(MessageLoss.State.values()));
        codes.put("OBSERVED", names(Observed.values()));
        codes.put("OBSTACLE", names(Survival.Obstacle.values()));
        codes.put("PROBLEM", names(Reason.values()));
        codes.put("REFUSAL", names(Refusal.values()));
        codes.put("REPLICA", names(ProblemWords.Mention.values()));
        codes.put("RISK", names(RiskKind.values()));
        codes.put("STEP", names(StepKind.values()));
        codes.put("STOP", names(StopReason.values()));
        codes.put("UNFIT", names(Unfitness.Code.values()));
        codes.put("WHY", names(Why.values()));
        // These two risks have no remedy, and the page words these two headlines itself.
        codes.put("REMEDY", names(RiskKind.values(), RiskKind.CLIENT_PAUSE, RiskKind.CLIENT_PAUSE_UNKNOWN));
        Set<String> summaries = names(Effect.values(), Effect.LOST_MESSAGES, Effect.NO_FAILOVER);
        summaries.add("ALL_WELL");
        codes.put("SUMMARY", summaries);

        SortedMap<String, Map<String, String>> said = table("js/said.js");
        codes.forEach((family, names) -> {
            names.removeAll(said.get(family).keySet());
            assertEquals(Set.of(), names, "codes of " + family + " that said.js lacks");
        });
        for (FailoverLosses.Reason reason : FailoverLosses.Reason.values()) {
            assertTrue(said.get("LOSS").keySet().stream().anyMatch(code -> code.endsWith("_" + reason)), reason.name());
        }
        Health.ready(List.of(), () -> null, () -> MemberState.VOTER, () -> false, () -> false, FOLDER)
                .forEach(check ->
                        assertTrue(said.get("CHECK").containsKey(check.name().toUpperCase(Locale.ROOT)), check.name()));
    }

    @Test
    void theChineseTextsAreChineseAndNameOnlyKnownFormats() throws IOException {
        SortedMap<String, Map<String, String>> said = table("js/said.js");
        Set<String> formats = new TreeSet<>(List.of("bytes", "duration", "time", "timing"));
        formats.addAll(said.keySet());
        said.values().stream().flatMap(family -> family.values().stream()).forEach(text -> {
            assertFalse(found(Pattern.compile("\\p{IsHan}"), text).isEmpty(), text);
            assertTrue(formats.containsAll(found(Pattern.compile("\\|(\\w+)}"), text)), text);
        });
    }

    @Test
    void thePageKnowsEachConditionInTheLeadersOrderAndWords() throws IOException {
        assertEquals(
                Stream.of(GroupCondition.values()).map(GroupCondition::code).toList(),
                Pattern.compile("label: 'state\\.(\\w+)'")
                        .matcher(read("js/model.js"))
                        .results()
                        .map(match -> match.group(1))
                        .toList());
        SortedMap<String, Map<String, String>> texts = table("js/texts.js");
        for (GroupCondition condition : GroupCondition.values()) {
            assertEquals(
                    condition.word(), texts.get("state." + condition.code()).get("en"));
        }
    }

    @Test
    void thePageKnowsEachKindOfEventAndWhichObservationsAreFailures() {
        String script = read("js/timeline.js");
        Set<String> kinds = names(EventKind.values(), EventKind.EVENT_KIND_UNSPECIFIED, EventKind.UNRECOGNIZED);
        kinds.removeIf(kind -> script.contains(kind.toLowerCase(Locale.ROOT)));
        assertEquals(Set.of(), kinds);
        for (Observed observed : Observed.values()) {
            assertEquals(Observed.isFailure(observed.name()), script.contains("'" + observed + "'"), observed.name());
        }
    }

    private static Set<String> names(Enum<?>[] all, Enum<?>... except) {
        return Stream.of(all)
                .filter(code -> !List.of(except).contains(code))
                .map(Enum::name)
                .collect(Collectors.toCollection(TreeSet::new));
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
                .filter(name -> name.startsWith("js/") && !name.matches("js/(texts|said)\\.js"))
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
