package io.mqcontroller.it.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.QueueHistory;
import io.mqcontroller.it.history.QueueReading;
import io.mqcontroller.it.history.QueueReading.Delivery;
import io.mqcontroller.it.history.QueueType;
import io.mqcontroller.it.history.QueueView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueueRulesTest {
    /** The slaves that must be correct in each state of the group. */
    private static final List<String> OK = List.of("s");

    private static final List<String> DEGRADED = List.of();
    private static final QueueView ALL = seen(0, 0, "a", "b", "c");

    private QueueHistory history = acknowledged(QueueType.PLAIN);

    private static QueueHistory acknowledged(QueueType type) {
        QueueHistory history = new QueueHistory("t", type);
        history.onSend(List.of("a", "b", "c"));
        history.onAcknowledgement(List.of("a", "b", "c"), 0);
        return history;
    }

    /** A queue whose last messages are these, from an offset on. */
    private static QueueView seen(long committed, long first, String... keys) {
        List<Delivery> deliveries = IntStream.range(0, keys.length)
                .mapToObj(i -> new Delivery(first + i, keys[i]))
                .toList();
        return new QueueView(committed, new QueueReading(deliveries, first + keys.length));
    }

    private List<String> judge(List<String> slaves, QueueView master, QueueView slave) {
        return judge(slaves, Map.of("m", master, "s", slave));
    }

    private List<String> judge(List<String> slaves, Map<String, QueueView> views) {
        return details(Checker.ofQueue(history, Optional.of("m"), slaves, views));
    }

    private static List<String> details(List<Violation> violations) {
        return violations.stream().map(Violation::detail).toList();
    }

    private static void assertRejected(String expected, List<String> violations) {
        assertTrue(violations.stream().anyMatch(text -> text.contains(expected)), violations::toString);
    }

    @Test
    void equalReplicasWithAllMessagesPass() {
        assertEquals(List.of(), judge(OK, ALL, ALL));
    }

    @Test
    void anElectableSlaveMayLackMessagesOnlyWhileTheGroupIsNotOk() {
        QueueView withoutBeginning = seen(0, 2, "c");
        assertRejected("slave s, t:PLAIN: not delivered: [a, b]", judge(OK, ALL, withoutBeginning));
        assertEquals(List.of(), judge(DEGRADED, ALL, withoutBeginning));
    }

    @Test
    void theMasterMustDeliverInAnyState() {
        assertRejected("the master, t:PLAIN: not delivered: [c]", judge(DEGRADED, seen(0, 0, "a", "b"), ALL));
    }

    @Test
    void aReplicaThatDoesNotRespondIsRejected() {
        assertRejected("does not deliver", judge(OK, Map.of("m", ALL)));
        assertRejected("no master", judge(OK, Map.of("s", ALL)));
    }

    @Test
    void theSameMessagesUnderOtherOffsetsAreRejected() {
        assertRejected("under another offset", judge(OK, ALL, seen(0, 1, "a", "b", "c")));
        assertRejected("under another offset", judge(OK, ALL, seen(0, 0, "a", "c", "b")));
    }

    @Test
    void expiredMessagesMayBeGoneButTheQueueKeepsItsEnd() {
        history.onExpiry();
        assertEquals(List.of(), judge(OK, ALL, seen(0, 3)));
        assertRejected("ends at 0 instead of 3", judge(OK, ALL, seen(0, 0)));
    }

    @Test
    void aCompactedTopicDoesNotExpire() {
        history = acknowledged(QueueType.COMPACTED);
        history.onExpiry();
        assertRejected("not delivered: [a, b, c]", judge(OK, ALL, seen(0, 3)));
    }

    @Test
    void anAcknowledgementUnderAUsedOffsetIsRejected() {
        history.onExpiry();
        history.onSend(List.of("d"));
        history.onAcknowledgement(List.of("d"), 0);
        assertRejected("acknowledged under offset 0", judge(OK, seen(0, 3), seen(0, 3)));
    }

    @Test
    void messagesOfADeletedTopicMustNotReturn() {
        history = history.succeededBy(QueueType.PLAIN);
        assertEquals(List.of(), judge(OK, seen(0, 0), seen(0, 0)));
        assertRejected("deleted", judge(OK, seen(0, 0), ALL));
    }

    @Test
    void eachReplicaHasTheCommittedOffset() {
        history.onCommit(2);
        QueueView rest = seen(2, 2, "c");
        assertEquals(List.of(), judge(OK, rest, rest));
        assertRejected("committed offset is 3 instead of 2", judge(OK, rest, seen(3, 3)));
        assertRejected("committed offset is 0 instead of 2", judge(OK, rest, ALL));
    }

    @Test
    void aResetThatFiresAgainIsRejected() {
        history.onCommit(3);
        assertRejected("consumed before", details(Checker.ofQueue(history, new QueueView(3, ALL.reading()))));
    }

    @Test
    void anUnacknowledgedMessageIsOnAllReplicasOrOnNone() {
        history.onSend(List.of("d"));
        QueueView more = seen(0, 0, "a", "b", "c", "d");
        assertEquals(List.of(), judge(OK, ALL, ALL));
        assertEquals(List.of(), judge(OK, more, more));
        assertRejected("instead of", judge(OK, more, ALL));
    }

    @Test
    void onlyDelayedMessagesMayBeRepeated() {
        QueueView repeated = seen(0, 0, "a", "b", "c", "a");
        assertRejected("under another offset", judge(OK, repeated, repeated));
        history = acknowledged(QueueType.DELAYED);
        assertEquals(List.of(), judge(OK, repeated, repeated));
    }

    @Test
    void aDelayedMessageIsDueAndKeepsTheOffsetOfItsFirstDelivery() {
        history = acknowledged(QueueType.TIMED);
        QueueView reordered = seen(0, 0, "b", "a", "c");
        assertRejected("not delivered: [a, b, c]", judge(OK, seen(0, 0), seen(0, 0)));
        assertRejected("instead of", judge(OK, ALL, reordered));
        assertEquals(List.of(), judge(OK, reordered, reordered));
        history.onCorrectReading(ALL.reading());
        assertRejected("under another offset", judge(OK, reordered, reordered));
    }
}
