package io.mqcontroller.agent.rocketmq.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the warm-up's class names and its header, which the compiler cannot, against RocketMQ's libraries. */
@NullMarked
@Tag("stores")
class SendWarmUpTest {

    @Test
    void everyClassExistsAndTheSendIsUnderstood() throws ClassNotFoundException, RemotingCommandException {
        SendWarmUp.run();

        assertEquals("0", SendWarmUp.roundTrip().getExtFields().get("queueId"));
    }
}
