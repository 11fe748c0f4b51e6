package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RocketMqReleaseTest {
    @Test
    void aTraitBeginsOrEndsExactlyAtItsRelease() {
        assertTrue(new RocketMqRelease(5, 3, 4).has(Trait.QUEUE_GROWS_BY_FAILED_ENTRY));
        assertFalse(new RocketMqRelease(5, 4, 0).has(Trait.QUEUE_GROWS_BY_FAILED_ENTRY));
        assertFalse(new RocketMqRelease(5, 3, 1).has(Trait.RECALLS_MESSAGES));
        assertTrue(new RocketMqRelease(5, 3, 2).has(Trait.RECALLS_MESSAGES));
        assertTrue(new RocketMqRelease(6, 0, 0).has(Trait.RECALLS_MESSAGES));
    }

    @Test
    void onlyAReleaseAboveTheTestedOnesHasAWarning() {
        assertEquals(Optional.empty(), RocketMqRelease.NEWEST_TESTED.warning());
        assertTrue(new RocketMqRelease(5, 10, 0).warning().orElseThrow().startsWith("RocketMQ 5.10.0 is newer than "));
    }

    @Test
    void aClassPathWithoutRocketMqHasNoRelease() {
        assertEquals(Optional.empty(), RocketMqRelease.find(ClassLoader.getPlatformClassLoader()));
    }
}
