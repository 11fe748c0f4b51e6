package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.proto.controller.Survival;
import io.mqcontroller.wire.json.GroupJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Renders the leader's answers to one of the two questions about a failure that happens now. */
@NullMarked
public enum SurvivalQuestion {
    MESSAGES("keeps its messages"),
    WRITES("keeps accepting writes");

    private final String words;

    SurvivalQuestion(String words) {
        this.words = words;
    }

    /** Whether the answer is yes for every failure. */
    public boolean isYesFor(GroupStatus group) {
        return answers(group).keySet().stream().allMatch(SurvivalQuestion::isYes);
    }

    /** For example "keeps its messages after a crash or a lost disk: yes; after a power cut: no (...)". */
    public String sentence(GroupStatus group) {
        return answers(group).entrySet().stream()
                .map(answer -> clause(answer.getValue(), answer.getKey()))
                .collect(Collectors.joining(";", words, ""));
    }

    /** Adds a line for each different answer, and names the machines and zones whose loss the answer is about. */
    void addTo(Report report, GroupStatus group) {
        answers(group).entrySet().stream()
                .sorted(Comparator.comparing(answer -> !isYes(answer.getKey())))
                .forEach(answer -> report.line(
                        words + clause(answer.getValue(), answer.getKey()),
                        isYes(answer.getKey()) ? Tone.GOOD : Tone.WARNING));
        List<String> needed = group.getPlacesList().stream()
                .filter(place -> !isYes(this == MESSAGES ? place.getMessages() : place.getWrites()))
                .map(SurvivalQuestion::nameOf)
                .toList();
        if (!needed.isEmpty()) {
            report.line("  not safe to lose: " + String.join(", ", needed));
        }
    }

    /** The failures by their answer. */
    private Map<Outlook, List<String>> answers(GroupStatus group) {
        Map<Outlook, List<String>> answers = new LinkedHashMap<>();
        for (Survival survival : group.getSurvivesList()) {
            answers.computeIfAbsent(
                            this == MESSAGES ? survival.getMessages() : survival.getWrites(), _ -> new ArrayList<>())
                    .add("a " + survival.getFailure().toLowerCase(Locale.ROOT).replace('_', ' '));
        }
        return answers.isEmpty() ? Map.of(Outlook.getDefaultInstance(), List.of("a failure")) : answers;
    }

    private static String clause(List<String> failures, Outlook outlook) {
        String others = String.join(", ", failures.subList(0, failures.size() - 1));
        return " after " + (others.isEmpty() ? "" : others + " or ") + failures.getLast() + ": "
                + GroupJson.verdictOf(outlook)
                + (outlook.getText().isEmpty() ? "" : " (" + outlook.getText() + ")");
    }

    private static boolean isYes(Outlook outlook) {
        return outlook.getVerdict().equals("YES");
    }

    private static String nameOf(PlaceSurvival place) {
        return place.getZone().isEmpty() ? place.getMachine() : "zone " + place.getZone();
    }
}
