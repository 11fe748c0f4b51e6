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

/** Finds the violations of a run that its events do not permit, and that no overload of the machine explains. */
final class Judgement {
    private Judgement() {}

    /**
     * Returns a line for each event and check that has failed.
     *
     * @param windows one for each event, in the same order
     */
    static List<String> failures(
            List<Violation> violations,
            List<ReferenceEvent> events,
            List<EventWindow> windows,
            List<Overload> overloads) {
        List<String> failures = new ArrayList<>();
        List<Violation> pending = new ArrayList<>(violations);
        // Starting clients time out and rebalance. Any other violation before the first window, or after the last,
        // counts there.
        pending.removeIf(violation -> violation.atMs() < windows.get(0).beginMs()
                && (violation.check() == Check.FAILED_SEND || violation.check() == Check.REPEATED));
        overloads.forEach(overload -> pending.removeIf(overload::explains));
        for (int i = 0; i < events.size(); i++) {
            long endMs =
                    i == events.size() - 1 ? Long.MAX_VALUE : windows.get(i).endMs();
            ReferenceEvent event = events.get(i);
            EventWindow window = windows.get(i);
            pending.stream()
                    .filter(violation -> violation.atMs() < endMs && !event.permits(violation, window))
                    .collect(Collectors.groupingBy(Violation::check, TreeMap::new, Collectors.toList()))
                    .forEach((check, found) -> failures.add("%s at %s: %s, such as %s"
                            .formatted(check, event, countByKind(found), found.subList(0, Math.min(3, found.size())))));
            pending.removeIf(violation -> violation.atMs() < endMs);
        }
        return failures;
    }

    private static Map<MessageKind, Long> countByKind(List<Violation> violations) {
        return violations.stream()
                .map(Violation::key)
                .distinct()
                .collect(Collectors.groupingBy(MessageKind::of, TreeMap::new, Collectors.counting()));
    }
}
