package io.mqcontroller.it.reference;

import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.EventWindow;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.delivery.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Divides the violations of a run into the listed and the unlisted ones, with one line for each event and cause. */
record Judgement(List<String> listed, List<String> unlisted) {
    /** @param windows one for each event, in the same order */
    static Judgement of(
            List<Violation> violations,
            List<ReferenceEvent> events,
            List<EventWindow> windows,
            List<ExpectedFailure> expected) {
        Judgement judgement = new Judgement(new ArrayList<>(), new ArrayList<>());
        List<Violation> pending = new ArrayList<>(violations);
        // Starting clients time out and rebalance. Any other violation before the first window, or after the last,
        // counts there.
        pending.removeIf(violation -> violation.atMs() < windows.get(0).beginMs()
                && (violation.check() == Check.FAILED_SEND || violation.check() == Check.REPEATED));
        for (int i = 0; i < events.size(); i++) {
            long endMs =
                    i == events.size() - 1 ? Long.MAX_VALUE : windows.get(i).endMs();
            judgement.judge(
                    events.get(i),
                    windows.get(i),
                    pending.stream()
                            .filter(violation -> violation.atMs() < endMs)
                            .toList(),
                    expected);
            pending.removeIf(violation -> violation.atMs() < endMs);
        }
        return judgement;
    }

    private void judge(
            ReferenceEvent event, EventWindow window, List<Violation> violations, List<ExpectedFailure> expected) {
        List<Violation> rest = new ArrayList<>(violations);
        rest.removeIf(violation -> event.permits(violation, window));
        for (ExpectedFailure failure : expected) {
            List<Violation> covered = rest.stream()
                    .filter(violation -> failure.covers(event, violation))
                    .toList();
            rest.removeAll(covered);
            if (failure.events().contains(event)) {
                String label = failure.check() == Check.LOST ? "KNOWN LOSS" : "expected failure";
                listed.add("%s at %s: %s (%s: %s)"
                        .formatted(
                                label,
                                event,
                                failure.defect(),
                                failure.check(),
                                covered.isEmpty() ? "not in this run" : countByKind(covered)));
            }
        }
        addUnlisted(event, rest);
    }

    private void addUnlisted(ReferenceEvent event, List<Violation> violations) {
        violations.stream()
                .collect(Collectors.groupingBy(Violation::check, TreeMap::new, Collectors.toList()))
                .forEach((check, found) -> unlisted.add("%s at %s: %s, such as %s"
                        .formatted(check, event, countByKind(found), found.subList(0, Math.min(3, found.size())))));
    }

    private static Map<MessageKind, Long> countByKind(List<Violation> violations) {
        return violations.stream()
                .map(Violation::key)
                .distinct()
                .collect(Collectors.groupingBy(MessageKind::of, TreeMap::new, Collectors.counting()));
    }
}
