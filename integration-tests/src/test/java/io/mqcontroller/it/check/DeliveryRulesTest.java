package io.mqcontroller.it.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Receipt;
import io.mqcontroller.it.history.Stored;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Doctors a faultless history, to show that each rule can fail and that no other one fails with it. */
class DeliveryRulesTest {
    private static final EventWindow FIRST = new EventWindow("first", 0, 0, 1_000);
    private static final EventWindow SECOND = new EventWindow("second", 1_000, 1_000, 9_000);

    private final List<String> lines = new ArrayList<>();
    private final Set<String> notStored = new HashSet<>(Set.of("ROLLED_BACK-0"));

    DeliveryRulesTest() {
        for (MessageKind kind : EnumSet.complementOf(EnumSet.of(MessageKind.PLAIN))) {
            send(kind + "-0", 100, "ok");
            kind.consumers().forEach(consumer -> deliver(kind + "-0", 120 + kind.delayMs(), consumer));
        }
    }

    @Test
    void aFaultlessHistoryPasses() {
        assertFinds();
        assertEquals(List.of(), checker().outstanding());
    }

    @Test
    void aFailedSendMayArriveOrNot() {
        send("SYNC-1", 200, "unknown");
        send("ASYNC-1", 200, "unknown");
        deliver("ASYNC-1", 300, ConsumerKind.PUSH);
        assertFinds("failed send SYNC-1", "failed send ASYNC-1");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PLAIN", "ROLLED_BACK"})
    void anUndeliveredMessageOfAnyKindIsLost(MessageKind kind) {
        send(kind + "-1", 200, "ok");
        assertFinds("lost " + kind + "-1");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SIMPLE")
    void aMessageThatOneConsumerMissesIsLost(ConsumerKind consumer) {
        String key = consumer == ConsumerKind.ORDERLY ? "ORDERED-0" : "SYNC-0";
        lines.removeIf(line -> line.contains(consumer + " 1 " + key));
        assertFinds("lost " + key);
        assertEquals(List.of(new Receipt(key, consumer)), checker().outstanding());
    }

    @Test
    void aPlainMessageIsOwedToTheConsumersOfItsLoad() {
        Checker checker = new Checker(new History(List.of(ConsumerKind.SIMPLE, ConsumerKind.PUSH))
                .addLines(List.of("SEND 1 2 ok grpc-1-0 -1 -1 id", "DELIVERY 3 3 PUSH 1 grpc-1-0 sequence0 -1")));

        assertEquals(List.of(new Receipt("grpc-1-0", ConsumerKind.SIMPLE)), checker.outstanding());
        assertEquals(1, checker.violations(Rule.LOST).size());
    }

    @Test
    void aDeliveredMessageThatIsNoLongerStoredIsLost() {
        notStored.add("SYNC-0");
        assertFinds("lost SYNC-0");
    }

    @Test
    void aRepeatedMessageCountsOnceAtTheEventOfItsSend() {
        deliver("TIMED-0", 6_000, ConsumerKind.POP);
        deliver("TIMED-0", 6_000, ConsumerKind.PUSH);
        assertFinds("repeated TIMED-0", "repeated TIMED-0");
        assertEquals(1, report(FIRST).count(Rule.REPEATED));
        assertEquals(0, report(SECOND).count(Rule.REPEATED));
    }

    @Test
    void anOvertakenMessageIsReordered() {
        ordered(1, "ok", 500, 1, "a/0");
        ordered(2, "ok", 400, 1, "a/0");
        assertFinds("reordered ORDERED-1");
    }

    @Test
    void otherQueuesFailedSendsAndRepeatsDoNotBreakTheOrder() {
        ordered(1, "ok", 500, 1, "b/0");
        ordered(2, "unknown", 600, 1, "a/0");
        ordered(3, "ok", 400, 1, "a/0");
        deliver("ORDERED-0", 700, ConsumerKind.ORDERLY);
        assertFinds("failed send ORDERED-2", "repeated ORDERED-0");
    }

    @Test
    void twoConsumersInOneQueueHoldItConcurrently() {
        ordered(1, "ok", 400, 1, "a/0");
        ordered(2, "ok", 449, 2, "a/0");
        assertFinds("held concurrently ORDERED-2");
    }

    @Test
    void consumersMayTakeTurnsAndWorkOnDifferentQueues() {
        ordered(1, "ok", 400, 1, "a/0");
        ordered(2, "ok", 450, 2, "a/0");
        ordered(3, "ok", 460, 1, "a/1");
        assertFinds();
    }

    @Test
    void aRolledBackOrUnsentMessageIsAPhantom() {
        deliver("ROLLED_BACK-0", 200, ConsumerKind.PUSH);
        deliver("SYNC-9", 300, ConsumerKind.PUSH);
        assertFinds("phantom ROLLED_BACK-0", "phantom SYNC-9");
    }

    @Test
    void onlyAnAcknowledgementOrTheEndOfTheWindowEndsAPause() {
        assertEquals(890, report(FIRST).pauseMs());
        send("SYNC-1", 400, "unknown");
        send("SYNC-2", 800, "ok");
        assertEquals(700, report(FIRST).pauseMs());
        assertEquals(8_000, report(SECOND).pauseMs());
    }

    @Test
    void delaysCountFromTheAcknowledgementWithoutTheRequestedDelay() {
        send("SYNC-1", 1_990, "ok");
        deliver("SYNC-1", 19_000, ConsumerKind.PUSH);
        deliver("SYNC-1", 1_995, ConsumerKind.POP);
        send("TIMED-1", 1_990, "ok");
        deliver("TIMED-1", 7_300, ConsumerKind.POP);
        deliver("TIMED-1", 29_000, ConsumerKind.PUSH);
        assertEquals(
                Map.of(Delay.PUSH, 17_000L, Delay.POP, 0L, Delay.SCHEDULED, 300L),
                report(SECOND).delaysMs());
    }

    @Test
    void theTableHasTheMediansAndSumsOfAnEventsRuns() {
        send("SYNC-1", 1_100, "ok");
        send("SYNC-2", 2_100, "unknown");
        List<EventWindow> runs = List.of(
                FIRST, new EventWindow("first", 1_000, 1_000, 2_010), new EventWindow("first", 2_010, 2_010, 9_000));
        assertEquals(
                List.of("| first | 3 | 12 | 0.90 s (6.99) |" + " 0.01 s |".repeat(7) + " 1 | 1 | 0 | 0 | 0 | 0 |"),
                EventTable.of(checker().reports(runs)).lines().skip(2).toList());
    }

    private void send(String key, long atMs, String outcome) {
        lines.add("SEND %d %d %s %s 0 0 detail".formatted(atMs, atMs + 10, outcome, key));
    }

    private void deliver(String key, long atMs, ConsumerKind consumer) {
        lines.add("DELIVERY %d %d %s 1 %s a/0 0".formatted(atMs, atMs, consumer, key));
    }

    private void ordered(int number, String outcome, long deliveredMs, int instance, String queue) {
        send("ORDERED-" + number, 200 + 20L * number, outcome);
        lines.add("DELIVERY %d %d ORDERLY %d ORDERED-%d %s 0"
                .formatted(deliveredMs, deliveredMs + 50, instance, number, queue));
    }

    private Checker checker() {
        History history = new History(ConsumerKind.OF_APPLICATION).addLines(lines);
        List<Stored> stored = history.sends().stream()
                .filter(send -> !notStored.contains(send.key()))
                .map(send -> new Stored(0, 0, send.key()))
                .toList();
        return new Checker(history.setTopics(List.of(stored)));
    }

    private EventReport report(EventWindow window) {
        return checker().reports(List.of(window)).get(0);
    }

    private void assertFinds(String... expected) {
        assertEquals(
                List.of(expected),
                checker().violations(Rule.DELIVERY).stream()
                        .map(violation -> violation.rule() + " " + violation.key())
                        .toList());
    }
}
