package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class MessageBytesTest {
    private static final String OF_LIGHT_QUEUE = "INNER_MULTI_DISPATCH\1%LMQ%t\2INNER_MULTI_QUEUE_OFFSET\1" + "39\2";

    @Test
    void theBytesThatRocketMqReservesInAMessageOfLightQueuesAreNotTorn() {
        assertFalse(endsTorn(OF_LIGHT_QUEUE + "\0".repeat(20)));
        assertFalse(endsTorn(OF_LIGHT_QUEUE + "stale" + "\0".repeat(15)), "RocketMQ reuses its buffer");
    }

    @Test
    void otherZerosAtTheEndOfTheLogAreTorn() {
        assertTrue(endsTorn("KEYS\1k\2" + "\0".repeat(20)));
        assertTrue(endsTorn(OF_LIGHT_QUEUE + "\0".repeat(19)));
        assertTrue(endsTorn(OF_LIGHT_QUEUE + "KEYS\1" + "\0".repeat(22)));
    }

    /** Checks a message at offset 0 without a body, whose checksum is therefore 0. */
    private static boolean endsTorn(String properties) {
        int size = MessageBytes.IDENTITY_BYTES + 2 + Short.BYTES + properties.length();
        byte[] message = new byte[size];
        ByteBuffer.wrap(message)
                .putInt(size)
                .putInt(MessageDecoder.MESSAGE_MAGIC_CODE)
                .position(MessageBytes.IDENTITY_BYTES)
                .put((byte) 1)
                .put((byte) 't')
                .putShort((short) properties.length())
                .put(properties.getBytes(StandardCharsets.US_ASCII));
        return new MessageBytes(message).isTorn(0, true);
    }
}
