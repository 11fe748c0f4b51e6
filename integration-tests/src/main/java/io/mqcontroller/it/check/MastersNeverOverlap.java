package io.mqcontroller.it.check;

import io.mqcontroller.it.history.Seen;
import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Checks that no master acknowledges a message after the master of a newer epoch has acknowledged one.
 *
 * <p>A response names no epoch, so each is attributed to the oldest epoch of its broker that is still possible. The detail of a send
 * must begin with the broker's address, and one client that is not held up must have timed all sends. The arrival of the response
 * counts, so this also finds a send that waited in a frozen broker's socket, which {@link OneAcknowledgesAtATime} must leave open.
 */
public final class MastersNeverOverlap {
    /** The master of an epoch that ended between two polls. */
    private static final String ANY = "?";

    private MastersNeverOverlap() {}

    /** The violations in all epochs of a history that began before the first send. */
    public static List<String> violations(List<Send> sends, List<Seen> epochs, LongFunction<String> addressOfId) {
        List<String> masters = new ArrayList<>();
        int next = epochs.get(0).masterEpoch();
        for (Seen seen : epochs) {
            for (; next < seen.masterEpoch(); next++) {
                masters.add(ANY);
            }
            if (next == seen.masterEpoch()) {
                seen.master().ifPresent(id -> masters.add(addressOfId.apply(id)));
                next++;
            }
        }
        return violations(sends, masters);
    }

    /** The violations of two brokers, of which each was master once. */
    public static List<String> violations(List<Send> sends, String oldMaster, String newMaster) {
        List<String> masters = List.of(oldMaster, newMaster);
        return violations(
                sends.stream().filter(send -> masters.contains(brokerOf(send))).toList(), masters);
    }

    private static List<String> violations(List<Send> sends, List<String> masters) {
        List<Send> acknowledged = sends.stream()
                .filter(Send::isAcknowledged)
                .sorted(Comparator.comparingLong(Send::endMs))
                .toList();
        List<String> violations = new ArrayList<>();
        int position = -1;
        String current = "";
        String previous = "";
        long sinceMs = 0;
        for (Send send : acknowledged) {
            String broker = brokerOf(send);
            // The order within one millisecond is unknown.
            if (broker.equals(current) || broker.equals(previous) && earliestAcknowledgementMs(send) <= sinceMs) {
                continue;
            }
            int next = nextPosition(masters, position, broker);
            if (next == masters.size()) {
                violations.add("acknowledged by an old master " + (send.endMs() - sinceMs) + " ms after the first of "
                        + current + ", with the masters " + masters + ": " + send);
            } else {
                position = next;
                previous = current;
                current = broker;
                sinceMs = send.endMs();
            }
        }
        String newest = masters.get(masters.size() - 1);
        if (!newest.equals(ANY) && !newest.equals(current)) {
            violations.add("the new master " + newest + " acknowledged nothing");
        }
        return violations;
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

    private static String brokerOf(Send send) {
        return send.detail().split(" ", 2)[0];
    }
}
