package io.mqcontroller.agent.clients.decide;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class DefaultProducersTest {
    private final DefaultProducers producers = new DefaultProducers();

    @Test
    void aGroupThatGivesUpAfterThreeSecondsIsRememberedForAWhile() {
        producers.onAbandoned("default", 2_990, 10_000);
        producers.onAbandoned("default", 500, 10_000);

        assertTrue(producers.contains("default", 10_001));
        assertFalse(producers.contains("other", 10_001));
        assertFalse(producers.contains("default", 10_000 + DefaultProducers.REMEMBERED_MS));
    }

    @Test
    void aGroupWhoseOldestSendHasWaitedShorterOrLongerIsNot() {
        producers.onAbandoned("exited", 500, 10_000);
        producers.onAbandoned("oldest first", 8_000, 10_000);
        producers.onAbandoned("oldest first", 3_000, 10_000);
        producers.onAbandoned("oldest last", 3_000, 10_000);
        producers.onAbandoned("oldest last", 8_000, 10_000);

        assertFalse(producers.contains("exited", 10_001));
        assertFalse(producers.contains("oldest first", 10_001));
        assertFalse(producers.contains("oldest last", 10_001));
    }
}
