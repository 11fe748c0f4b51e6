package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MessageCountTest {
    private final MessageCount count = new MessageCount();

    @Test
    void messagesAreCountedAndNotBytes() {
        count.add(1_000, 0);
        count.add(2_000, 10);
        count.add(102_000, 11);

        assertEquals(0, count.from(102_000));
        assertEquals(1, count.from(2_000));
        assertEquals(1, count.from(2_001), "a part of a message is not a message");
        assertEquals(6, count.from(1_500));
        assertEquals(11, count.from(1_000));
    }

    @Test
    void whatIsOlderIsReckonedByTheMeanSize() {
        count.add(10_000, 0);
        assertEquals(MessageCount.NOT_KNOWN, count.from(5_000));

        count.add(11_000, 10);
        assertEquals(60, count.from(5_000));
    }

    @Test
    void longRunsStayWithinTheRoom() {
        for (int i = 0; i <= 100_000; i++) {
            count.add(i * 100L, i);
        }

        assertEquals(100_000, count.from(0));
        assertEquals(1, count.from(99_999 * 100L));
    }

    @Test
    void aLogThatWasCutIsCountedAnew() {
        count.add(10_000, 100);
        count.add(5_000, 100);
        assertEquals(MessageCount.NOT_KNOWN, count.from(4_000));
    }
}
