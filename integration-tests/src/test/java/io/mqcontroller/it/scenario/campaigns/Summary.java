package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.scenario.campaigns.Outcome.GroupOutcome;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the outcomes of many runs, by what their groups promise, as a table in Markdown. */
final class Summary {
    private final SortedMap<String, Row> rows = new TreeMap<>();
    private int runs;
    private int broken;

    /** All groups of one kind. */
    private static final class Row {
        private int groups;
        private int faults;
        private long acknowledged;
        private long lost;
        private int bothAtOnce;
        private long longestSilenceMs;
    }

    void add(Outcome outcome) {
        runs++;
        broken += outcome.violations().isEmpty() ? 0 : 1;
        List<GroupOutcome> groups = outcome.groups();
        for (int i = 0; i < groups.size(); i++) {
            GroupOutcome group = groups.get(i);
            Row row = rows.computeIfAbsent(group.plan().kind(), kind -> new Row());
            int number = i;
            row.groups++;
            row.faults += (int) outcome.struck().stream()
                    .filter(incident ->
                            incident.kind().lane() == IncidentKind.Lane.CONTROLLERS || incident.group() == number)
                    .count();
            row.acknowledged += group.acknowledged();
            row.lost += group.lost();
            row.bothAtOnce += group.bothAtOnce() ? 1 : 0;
            row.longestSilenceMs = Math.max(row.longestSilenceMs, group.longestSilenceMs());
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("%d runs, %d with a broken promise%n".formatted(runs, broken));
        text.append("| brokers | groups | faults | acknowledged | lost | two masters at once | longest silence |\n");
        text.append("|---|---:|---:|---:|---:|---:|---:|\n");
        rows.forEach((kind, row) -> text.append("| %s | %d | %d | %d | %d | %d | %.1f s |%n"
                .formatted(
                        kind,
                        row.groups,
                        row.faults,
                        row.acknowledged,
                        row.lost,
                        row.bothAtOnce,
                        row.longestSilenceMs / 1000.0)));
        return text.toString();
    }
}
