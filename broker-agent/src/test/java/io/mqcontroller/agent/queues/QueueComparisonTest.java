package io.mqcontroller.agent.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class QueueComparisonTest {
    private static final long EXPIRED = QueueState.NO_POSITION;
    /** Both logs have position 100 and later, and the master had dispatched up to 500. */
    private static final QueueComparison COMPARISON = new QueueComparison(500, 100);
    /** Offset 0 has expired; 1 to 3 are at 200, 300 and 400. */
    private static final QueueState MASTER = new QueueState(false, 1, 200, 4, 400);

    @Test
    void filesMayExpireAtOtherTimes() {
        assertEquals(Optional.empty(), COMPARISON.difference(MASTER, simple(EXPIRED, 200, 300, 400)));
        assertEquals(Optional.empty(), COMPARISON.difference(MASTER, simple(50, 200, 300, 400)));
        assertEquals(Optional.empty(), COMPARISON.difference(QueueState.expired(false, 2), simple(10, 50)));
    }

    @Test
    void messagesThatAreNewerThanTheStateAreNoDifference() {
        assertEquals(Optional.empty(), COMPARISON.difference(MASTER, simple(EXPIRED, 200, 300, 400, 500)));
        assertEquals(Optional.empty(), COMPARISON.difference(QueueState.ABSENT, simple(500)), "created since");
        assertEquals(Optional.empty(), COMPARISON.difference(MASTER, simple(600)), "deleted and created again since");
    }

    @Test
    void anotherEndDiffers() {
        assertEquals(
                Optional.of("ends at offset 0 here and at 50 on the master"),
                COMPARISON.difference(QueueState.expired(false, 50), simple()));
        assertEquals(
                Optional.of("ends at offset 1 here and at 0 on the master"),
                COMPARISON.difference(QueueState.ABSENT, simple(499)));
        assertEquals(
                Optional.of("ends at offset 5 here and at 4 on the master"),
                COMPARISON.difference(MASTER, simple(EXPIRED, 200, 300, 400, 450)));
    }

    @Test
    void theSameEndWithOtherMessagesDiffers() {
        assertEquals(
                Optional.of("has another message than the master at offset 3"),
                COMPARISON.difference(MASTER, simple(EXPIRED, 200, 300, 350)));
        assertEquals(
                Optional.of("has another message than the master at offset 1"),
                COMPARISON.difference(MASTER, simple(EXPIRED, 150, 300, 400)));
        assertEquals(
                Optional.of("has messages before offset 1, where it begins on the master"),
                COMPARISON.difference(MASTER, simple(150, 200, 300, 400)));
    }

    @Test
    void anotherTypeDiffers() {
        assertEquals(
                Optional.of("is a simple queue here and a batch queue on the master"),
                COMPARISON.difference(new QueueState(true, 0, 200, 1, 200), simple(200)));
    }

    private static QueueComparison.Own simple(long... positions) {
        return new QueueComparison.Own(
                false, positions.length, offset -> offset < positions.length ? positions[(int) offset] : EXPIRED);
    }
}
