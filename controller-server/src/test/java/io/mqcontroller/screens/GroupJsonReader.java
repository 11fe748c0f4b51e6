package io.mqcontroller.screens;

import io.mqcontroller.controller.state.GroupCondition;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reduces the JSON of a group to claims. {@code mqctl} and the console use the same names, and a row of the console has fewer fields. */
final class GroupJsonReader {
    private static final JsonMapper JSON = new JsonMapper();

    private GroupJsonReader() {}

    static JsonNode parse(String text) {
        return JSON.readTree(text);
    }

    /** The element about this group, or a missing node, which contradicts every expectation. */
    static JsonNode find(JsonNode groups, ScriptedGroup group) {
        return groups.valueStream()
                .filter(one -> one.path("group").asString().equals(group.name))
                .findFirst()
                .orElse(JSON.missingNode());
    }

    static String textOr(JsonNode node, String otherwise) {
        return node.isNull() || node.isMissingNode() ? otherwise : node.asString();
    }

    static void read(JsonNode group, Claims.About screen) {
        String master = textOr(group.path("master"), "0");
        screen.says("state", textOr(group.path("state"), "missing"));
        screen.says("accepts writes", textOr(group.path("acceptsWrites"), "unknown"));
        screen.says("master", master);
        screen.says(
                "address of the master",
                group.path("replicas")
                        .valueStream()
                        .filter(replica -> replica.path("id").asString().equals(master))
                        .map(replica -> replica.path("address").asString())
                        .findFirst()
                        .orElse("none"));
        screen.says(
                "SyncStateSet",
                group.path("syncStateSet").valueStream().map(JsonNode::asLong).toList());
        screen.says("drained", ids(group, replica -> replica.path("drained").asBoolean(false)));
        screen.says("lost messages", textOr(group.path("lost").path("messages"), "0"));
        if (ids(group, replica -> replica.path("alive").isBoolean()).isEmpty()) {
            screen.says("alive", "unknown");
            return;
        }
        screen.says("alive", ids(group, replica -> replica.path("alive").asBoolean(false)));
        screen.says("problem", textOr(group.path("problem").path("code"), "none"));
        screen.says("severity", textOr(group.path("problem").path("severity"), "none"));
        screen.says(
                "word", GroupCondition.of(group.path("condition").asString()).word());
        Set<String> warnings = group.path("risks")
                .valueStream()
                .filter(risk -> !risk.path("severity").asString().equals("info"))
                .map(risk -> risk.path("code").asString())
                .collect(Collectors.toCollection(TreeSet::new));
        screen.says("risks", warnings);
        screen.says("a companion is not ready", warnings.contains("COMPANION_NOT_READY"));
        for (JsonNode survival : group.path("survives")) {
            readAnswers(survival, " after " + survival.path("failure").asString(), screen);
        }
        for (JsonNode place : group.path("places")) {
            readAnswers(place, " without " + place.path("machine").asString(), screen);
        }
    }

    private static void readAnswers(JsonNode answers, String when, Claims.About screen) {
        for (String what : List.of("messages", "writes")) {
            screen.says(
                    "keeps " + what + when, answers.path(what).path("verdict").asString());
        }
    }

    /** Reads the summary of all groups' problems. */
    static void readSummary(JsonNode problems, Claims.About screen) {
        screen.says("groups", problems.path("groups").asInt(-1));
        screen.says(
                "groups with problems",
                Stream.of("critical", "warning", "info")
                        .mapToInt(severity -> problems.path(severity).asInt())
                        .sum());
        screen.says("worst problem", textOr(problems.path("worst").path(0).path("code"), "none"));
        screen.says("headline", problems.path("text").asString());
    }

    private static Set<Long> ids(JsonNode group, Predicate<JsonNode> wanted) {
        return group.path("replicas")
                .valueStream()
                .filter(wanted)
                .map(replica -> replica.path("id").asLong())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
