package io.mqcontroller.agent.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ProducerTimeoutsTest {
    @Test
    void aNamedGroupHasItsOwnTimeout() {
        ProducerTimeouts timeouts = ProducerTimeouts.TYPE.parse("orders:3000; 15000;");

        assertEquals(OptionalLong.of(3_000), timeouts.of("orders", true));
        assertEquals(OptionalLong.of(15_000), timeouts.of("other", false));
        assertEquals(OptionalLong.empty(), timeouts.of("other", true));
        assertEquals(
                OptionalLong.empty(), ProducerTimeouts.TYPE.parse("orders:3000").of("other", false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "15s",
                "15",
                "orders",
                "orders=3000",
                ":3000",
                "3000;4000",
                "a:3000;a:4000",
                "99999999999999999999"
            })
    void aMistakeIsRejected(String text) {
        assertThrows(IllegalArgumentException.class, () -> ProducerTimeouts.TYPE.parse(text));
    }
}
