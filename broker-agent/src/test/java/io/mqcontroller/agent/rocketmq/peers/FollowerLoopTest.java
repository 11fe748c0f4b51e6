package io.mqcontroller.agent.rocketmq.peers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class FollowerLoopTest {
    @Test
    void aRoundThatGetsNoThreadIsRepeated() throws InterruptedException {
        FollowerLoop loop = new FollowerLoop("test-loop", "the test", 1);
        CountDownLatch rounds = new CountDownLatch(2);
        try {
            loop.start(
                    () -> {
                        rounds.countDown();
                        throw new OutOfMemoryError("unable to create native thread");
                    },
                    failure -> {});
            assertTrue(rounds.await(10, TimeUnit.SECONDS));
        } finally {
            loop.end();
        }
    }
}
