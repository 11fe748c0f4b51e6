package io.mqcontroller.it.check;

import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Seen;
import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the acknowledgements of direct sends with the group's masters. One client that is not held up must have timed all sends. */
final class MasterRules {
    /** The master of an epoch that ended between two polls. */
    private static final String ANY = "?";

    private final List<Send> sends;
    private final List<Seen> epochs;
    private final Map<String, OptionalLong> brokers;

    MasterRules(History history) {
        sends = history.sends();
        epochs = history.masters();
        brokers = history.brokers();
    }

    List<Violation> epochConflicts() {
        requireMasters();
        return OneMasterPerEpoch.violations(epochs).stream()
                .map(detail -> new Violation(Rule.EPOCH_CONFLICT, detail))
                .toList();
    }

    /**
     * Each acknowledgement was given between the start and the end of its send. If one broker certainly acknowledged before another did,
     * the master must have changed in between. So the longest such chain of alternating brokers has at most one link for each change,
     * and one more proves that two brokers accepted writes concurrently. Acknowledgements whose order is unknown never count.
     */
    List<Violation> twoMasters() {
        requireMasters();
        List<Send> acknowledged = acknowledgedByEnd(brokers::containsKey).stream()
                .sorted(Comparator.comparingLong(Send::endMs).thenComparing(Send::broker))
                .toList();
        List<Send> longest = brokers.keySet().stream()
                .sorted()
                .map(first -> chain(acknowledged, first))
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
        int changes = changes();
        if (longest.size() <= changes + 1) {
            return List.of();
        }
        return List.of(new Violation(
                Rule.TWO_MASTERS,
                "brokers took turns " + (longest.size() - 1) + " times with " + changes + " changes of the master: "
                        + epochs
                        + longest.stream().limit(20).map(link -> "\n" + link).collect(Collectors.joining())));
    }

    /** The longest chain that begins with this broker. The send that ends first leaves the most room for later ones. */
    private static List<Send> chain(List<Send> byEnd, String first) {
        List<Send> chain = new ArrayList<>();
        for (Send next : byEnd) {
            boolean fits = chain.isEmpty()
                    ? next.broker().equals(first)
                    : !next.broker().equals(chain.getLast().broker())
                            && next.startMs() > chain.getLast().endMs();
            if (fits) {
                chain.add(next);
            }
        }
        return chain;
    }

    /** The most times that the group can have got another master. Each step to an epoch that no poll saw may have been one. */
    private int changes() {
        int changes = 0;
        OptionalLong last = OptionalLong.empty();
        int lastEpoch = 0;
        for (Seen seen : epochs) {
            int steps = lastEpoch == 0 ? 0 : seen.masterEpoch() - lastEpoch;
            boolean another = seen.master().isPresent() && last.isPresent() && !last.equals(seen.master());
            changes += steps > 1 ? steps : another ? 1 : 0;
            lastEpoch = Math.max(lastEpoch, seen.masterEpoch());
            last = seen.master().isPresent() ? seen.master() : last;
        }
        return changes;
    }

    /**
     * A response names no epoch, so each is attributed to the oldest epoch of its broker that is still possible. The arrival of the
     * response counts, so this also finds a send that waited in a frozen broker's socket, which {@link #twoMasters} must leave open.
     */
    List<Violation> staleMasters() {
        requireMasters();
        List<String> masters = new ArrayList<>();
        int next = epochs.getFirst().masterEpoch();
        for (Seen seen : epochs) {
            for (; next < seen.masterEpoch(); next++) {
                masters.add(ANY);
            }
            if (next == seen.masterEpoch()) {
                seen.master().ifPresent(id -> masters.add(addressOf(id)));
                next++;
            }
        }
        return staleMasters(acknowledgedByEnd(_ -> true), masters);
    }

    List<Violation> staleMasters(String oldMaster, String newMaster) {
        List<String> masters = List.of(oldMaster, newMaster);
        return staleMasters(acknowledgedByEnd(masters::contains), masters);
    }

    private static List<Violation> staleMasters(List<Send> acknowledged, List<String> masters) {
        List<Violation> found = new ArrayList<>();
        int position = -1;
        String current = "";
        String previous = "";
        long sinceMs = 0;
        for (Send send : acknowledged) {
            String broker = send.broker();
            // The order within one millisecond is unknown.
            if (broker.equals(current) || (broker.equals(previous) && earliestAcknowledgementMs(send) <= sinceMs)) {
                continue;
            }
            int next = nextPosition(masters, position, broker);
            if (next == masters.size()) {
                found.add(new Violation(
                        Rule.STALE_MASTER,
                        send,
                        "acknowledged by an old master " + (send.endMs() - sinceMs) + " ms after the first of "
                                + current + ", with the masters " + masters + ": " + send));
            } else {
                position = next;
                previous = current;
                current = broker;
                sinceMs = send.endMs();
            }
        }
        String newest = masters.getLast();
        if (!newest.equals(ANY) && !newest.equals(current)) {
            found.add(new Violation(Rule.STALE_MASTER, "the new master " + newest + " acknowledged nothing"));
        }
        return found;
    }

    /** A forwarded response can wait out a partition between the two brokers, even in the socket of a killed master. */
    private static long earliestAcknowledgementMs(Send send) {
        return send.detail().contains(" forwarded ") ? send.startMs() : send.endMs();
    }

    private static int nextPosition(List<String> masters, int after, String broker) {
        int next = after + 1;
        while (next < masters.size()
                && !masters.get(next).equals(broker)
                && !masters.get(next).equals(ANY)) {
            next++;
        }
        return next;
    }

    private List<Send> acknowledgedByEnd(Predicate<String> broker) {
        return sends.stream()
                .filter(send -> send.isAcknowledged() && broker.test(send.broker()))
                .sorted(Comparator.comparingLong(Send::endMs))
                .toList();
    }

    private String addressOf(long id) {
        return brokers.entrySet().stream()
                .filter(broker -> broker.getValue().equals(OptionalLong.of(id)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("master " + id + " is none of the brokers " + brokers));
    }

    private void requireMasters() {
        Checker.require(!epochs.isEmpty() && !brokers.isEmpty(), "direct sends to a group whose masters are watched");
    }
}
