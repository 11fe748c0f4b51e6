package io.mqcontroller.it.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.check.Headroom;
import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.ConsumerKind;
import io.mqcontroller.it.delivery.Delivery;
import io.mqcontroller.it.delivery.EventWindow;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.delivery.Violation;
import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Fails a run for the violations that its events do not permit, and aborts it if an event began on a saturated machine. */
final class Judgement {

    /** A consumer that gets a request later than this before its timeout has no time for the reply. */
    private static final long REPLY_MS = 1_000;

    private Judgement() {}

    /** One event of a run, with the machine's headroom just before it. */
    record Trial(ReferenceEvent event, Headroom headroom, EventWindow window) {
        static Trial run(EventRunner runner, ReferenceEvent event) {
            return new Trial(event, runner.awaitHeadroom(), runner.run(event));
        }

        @Override
        public String toString() {
            return "before " + window.name() + ": " + headroom;
        }
    }

    /** Must be a test's last check, because an abort would skip later ones. */
    static void conclude(List<Trial> trials, List<Violation> violations, List<Send> sends, List<Delivery> deliveries) {
        assertEquals(List.of(), failures(trials, violations, sends, deliveries));
        assumeTrue(trials.stream().allMatch(trial -> trial.headroom().isEnough()), trials::toString);
    }

    /** Returns a line for each event and check that has failed. */
    private static List<String> failures(
            List<Trial> trials, List<Violation> violations, List<Send> sends, List<Delivery> deliveries) {
        Map<String, Long> outcomeMs = sends.stream().collect(Collectors.toMap(Send::key, Send::endMs));
        Map<String, Long> lateRequests = lateRequests(outcomeMs, deliveries);
        List<String> failures = new ArrayList<>();
        List<Violation> pending = new ArrayList<>(violations);
        // Starting clients time out and rebalance. Any other violation before the first window, or after the last,
        // counts there.
        pending.removeIf(
                violation -> violation.atMs() < trials.get(0).window().beginMs() && canFollowATimeout(violation));
        for (int i = 0; i < trials.size(); i++) {
            Trial trial = trials.get(i);
            long endMs =
                    i == trials.size() - 1 ? Long.MAX_VALUE : trial.window().endMs();
            pending.stream()
                    .filter(violation -> violation.atMs() < endMs)
                    .filter(violation -> trial.headroom().isEnough() || !canFollowATimeout(violation))
                    .filter(violation -> !trial.event()
                            .permits(
                                    violation, outcomeMs.getOrDefault(violation.key(), Long.MAX_VALUE), trial.window()))
                    .filter(violation -> violation.check() != Check.FAILED_SEND
                            || !trial.event()
                                    .permitsStallUntil(
                                            lateRequests.getOrDefault(violation.key(), Long.MAX_VALUE), trial.window()))
                    .collect(Collectors.groupingBy(Violation::check, TreeMap::new, Collectors.toList()))
                    .forEach((check, found) -> failures.add("%s at %s: %s, such as %s"
                            .formatted(
                                    check,
                                    trial.event(),
                                    countByKind(found),
                                    found.subList(0, Math.min(3, found.size())))));
            pending.removeIf(violation -> violation.atMs() < endMs);
        }
        return failures;
    }

    /** Returns when each request reached the replying consumer, if that was too late for a reply. */
    private static Map<String, Long> lateRequests(Map<String, Long> outcomeMs, List<Delivery> deliveries) {
        Map<String, Long> firstMs = deliveries.stream()
                .filter(delivery -> delivery.consumer() == ConsumerKind.PUSH
                        && MessageKind.of(delivery.key()) == MessageKind.REQUEST)
                .collect(Collectors.toMap(Delivery::key, Delivery::startMs, Math::min, HashMap::new));
        firstMs.entrySet()
                .removeIf(
                        first -> first.getValue() + REPLY_MS < outcomeMs.getOrDefault(first.getKey(), Long.MAX_VALUE));
        return firstMs;
    }

    /** A send that timed out may have been stored, so its retry repeats the message. */
    private static boolean canFollowATimeout(Violation violation) {
        return violation.check() == Check.FAILED_SEND || violation.check() == Check.REPEATED;
    }

    private static Map<MessageKind, Long> countByKind(List<Violation> violations) {
        return violations.stream()
                .map(Violation::key)
                .distinct()
                .collect(Collectors.groupingBy(MessageKind::of, TreeMap::new, Collectors.counting()));
    }
}
