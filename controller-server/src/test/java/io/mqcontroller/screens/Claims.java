package io.mqcontroller.screens;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects what each source says about each fact, in one vocabulary, and finds the facts on which sources differ. */
final class Claims {
    /** The subject of the facts that belong to no group. */
    static final String CLUSTER = "the cluster";

    /** By subject and fact, then by value: the sources. */
    private final SortedMap<String, SortedMap<String, SortedSet<String>>> sources = new TreeMap<>();

    /** Records the claims of one source about one subject. */
    final class About {
        private final String source;
        private final String subject;

        private About(String source, String subject) {
            this.source = source;
            this.subject = subject;
        }

        void says(String fact, Object value) {
            sources.computeIfAbsent(subject + ": " + fact, _ -> new TreeMap<>())
                    .computeIfAbsent(value.toString(), _ -> new TreeSet<>())
                    .add(source);
        }
    }

    About of(String source, String subject) {
        return new About(source, subject);
    }

    List<String> disagreements() {
        return describe(sources.entrySet().stream()
                .filter(fact -> fact.getValue().size() > 1)
                .toList());
    }

    /** The facts that only one source has stated. A screen that stopped showing a fact would otherwise agree with everything. */
    List<String> unconfirmed() {
        return describe(sources.entrySet().stream()
                .filter(fact -> fact.getValue().values().stream()
                                .mapToInt(SortedSet::size)
                                .sum()
                        == 1)
                .toList());
    }

    private static List<String> describe(List<Map.Entry<String, SortedMap<String, SortedSet<String>>>> facts) {
        return facts.stream()
                .map(fact -> "\n" + fact.getKey() + " " + fact.getValue())
                .toList();
    }
}
