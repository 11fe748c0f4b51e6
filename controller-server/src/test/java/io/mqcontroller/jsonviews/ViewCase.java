package io.mqcontroller.jsonviews;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes one command or request, and how much of its JSON is compared. In a file of cases, a line {@code $ [VARIANT ...] WORD
 * ...} is a case; the variants select sections of the fixtures. The other lines are rules for the cases below them in the same
 * paragraph:
 *
 * <ul>
 *   <li>{@code type PATH ...}: only the type is compared, because the value is prose or varies. The length of a list is ignored.
 *   <li>{@code any PATH ...}: only the field's presence is compared. The path {@code exit} stands for the exit code.
 *   <li>{@code unordered PATH [KEY]}: the list may grow and change its order. Its elements are named after their field KEY.
 * </ul>
 *
 * A path such as {@code .steps[].text} matches the end of a value's path, and {@code ^} matches the root. The line of a case is
 * the label of its facts, so it cannot change once it is recorded.
 */
public record ViewCase(String label, List<String> variants, List<String> words, List<List<String>> rules) {
    private static final Pattern CASE = Pattern.compile("\\$ ((?:\\[(.+?)] )?(.+))");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    public static List<ViewCase> read(Path file) {
        List<ViewCase> cases = new ArrayList<>();
        for (String paragraph : Fixture.textOf(file).split("\n\n")) {
            List<List<String>> rules = new ArrayList<>();
            for (String line : paragraph.strip().lines().toList()) {
                Matcher parts = CASE.matcher(line);
                if (parts.matches()) {
                    List<String> variants = parts.group(2) == null ? List.of() : split(parts.group(2));
                    cases.add(new ViewCase(parts.group(1), variants, split(parts.group(3)), List.copyOf(rules)));
                } else if (line.matches("(type|any|unordered) .+")) {
                    rules.add(split(line));
                } else {
                    throw new IllegalArgumentException(file + " has a line that is neither a case nor a rule: " + line);
                }
            }
        }
        return cases;
    }

    private static List<String> split(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    boolean hasRule(String name, String path) {
        return rules.stream()
                .anyMatch(rule ->
                        rule.get(0).equals(name) && rule.stream().skip(1).anyMatch(path::endsWith));
    }

    /** The field that names the elements of an unordered list; the empty string if they have none. */
    Optional<String> keyOf(String path) {
        return rules.stream()
                .filter(rule -> rule.get(0).equals("unordered") && path.endsWith(rule.get(1)))
                .map(rule -> rule.size() > 2 ? rule.get(2) : "")
                .findFirst();
    }
}
