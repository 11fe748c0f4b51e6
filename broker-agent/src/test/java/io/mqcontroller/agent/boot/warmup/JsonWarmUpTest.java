package io.mqcontroller.agent.boot.warmup;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the warm-up's class names, which the compiler cannot, against RocketMQ's libraries. */
@NullMarked
@Tag("stores")
class JsonWarmUpTest {
    @Test
    void theClassesOfASendExist() {
        for (String name : ClassWarmUp.OF_ROCKETMQ) {
            assertDoesNotThrow(() -> Class.forName("org.apache.rocketmq." + name));
        }
    }

    @Test
    void everyTypeIsDecodedAndEncodedAsAnObject() throws ClassNotFoundException {
        for (String type : JsonWarmUp.TYPES) {
            String json = JsonWarmUp.roundTrip(type);
            assertTrue(json.startsWith("{"), type + ": " + json);
        }
    }
}
