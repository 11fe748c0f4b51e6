package io.mqcontroller.it.scenario.campaigns;

import java.util.List;

/**
 * What became of one run.
 *
 * @param story incidents as they happened; those that were not possible say why
 * @param struck those that happened
 * @param wholeAfterMs from the end of the last incident until every group was whole
 * @param violations promises that were broken; empty: all were kept
 */
record Outcome(
        Plan plan,
        List<String> story,
        List<Incident> struck,
        long wholeAfterMs,
        List<GroupOutcome> groups,
        List<String> violations) {
    /**
     * What became of the messages of one group.
     *
     * @param lost acknowledged, and gone; also where its ack rule allows that
     * @param bothAtOnce two brokers acknowledged in the same time
     */
    record GroupOutcome(GroupPlan plan, long acknowledged, int lost, boolean bothAtOnce, long longestSilenceMs) {
        @Override
        public String toString() {
            return "%s (%s): %d acknowledged, %d lost%s, longest silence %d ms"
                    .formatted(
                            plan.name(),
                            plan.kind(),
                            acknowledged,
                            lost,
                            bothAtOnce ? ", two at once" : "",
                            longestSilenceMs);
        }
    }

    Outcome {
        story = List.copyOf(story);
        struck = List.copyOf(struck);
        groups = List.copyOf(groups);
        violations = List.copyOf(violations);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(plan.toString());
        story.forEach(line -> text.append("  - ").append(line).append('\n'));
        groups.forEach(group -> text.append("  = ").append(group).append('\n'));
        text.append("  whole again after ").append(wholeAfterMs).append(" ms\n");
        violations.forEach(
                violation -> text.append("  BROKEN ").append(violation).append('\n'));
        return text.toString();
    }
}
