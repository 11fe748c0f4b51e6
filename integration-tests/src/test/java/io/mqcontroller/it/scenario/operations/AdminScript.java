package io.mqcontroller.it.scenario.operations;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Reads {@code mqadmin-commands.txt}, which has these lines:
 *
 * <ul>
 *   <li>{@code skip COMMAND...}: commands that are not run;
 *   <li>{@code $ COMMAND OPTION...}: a command to run. A JSON array stands for a file with that content;
 *   <li>{@code then KEY VALUE}: a fact of {@link AdminFacts} that this command causes in both groups;
 *   <li>{@code differs KEY VALUE}: a fact that holds after the switchover only with the agent.
 * </ul>
 */
@NullMarked
record AdminScript(List<Step> steps, Set<String> commands) {
    record Step(String command, List<String> options, Map<String, String> effects, Map<String, String> differences) {
        @Override
        public String toString() {
            return command + " " + String.join(" ", options);
        }
    }

    static AdminScript read() throws IOException {
        List<Step> steps = new ArrayList<>();
        Set<String> commands = new TreeSet<>();
        for (String line : Files.readAllLines(
                Checkout.root().resolve("integration-tests/src/test/resources/mqadmin-commands.txt"))) {
            List<String> words = List.of(line.split(" ", -1));
            switch (words.get(0)) {
                case "", "#" -> {}
                case "skip" -> commands.addAll(words.subList(1, words.size()));
                case "$" ->
                    steps.add(new Step(words.get(1), words.subList(2, words.size()), new TreeMap<>(), new TreeMap<>()));
                case "then" -> steps.get(steps.size() - 1).effects().put(words.get(1), words.get(2));
                case "differs" -> steps.get(steps.size() - 1).differences().put(words.get(1), words.get(2));
                default -> throw new IllegalArgumentException("unknown kind of line in mqadmin-commands.txt: " + line);
            }
        }
        steps.forEach(step -> commands.add(step.command()));
        return new AdminScript(steps, commands);
    }

    /** Whether a fact is about a topic, group or user that shows an intended difference. */
    boolean mayDiffer(String key, Predicate<String> differs) {
        return steps.stream()
                .flatMap(step -> step.differences().keySet().stream())
                .filter(differs)
                .anyMatch(intended -> AdminFacts.subjectOf(intended).equals(AdminFacts.subjectOf(key)));
    }
}
