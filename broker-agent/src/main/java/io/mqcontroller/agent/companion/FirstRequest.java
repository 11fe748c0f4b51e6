package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.runtime.AgentRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Looks at the first request of a connection. What agents ask of each other concerns the broker that is gone, and another one must
 * not answer it; RocketMQ's clients have a connection of their own for each address.
 */
final class FirstRequest {
    private static final int HEADER_AT = 8;
    private static final int BINARY = 1;
    private static final Pattern JSON_CODE = Pattern.compile("\"code\":(\\d{1,5})\\D");

    private FirstRequest() {}

    /** @param received the first bytes, of which nothing is consumed */
    static boolean isOfAgent(ByteBuffer received) {
        ByteBuffer frame = received.slice();
        if (frame.remaining() < HEADER_AT + Short.BYTES) {
            return false;
        }
        if (frame.get(Integer.BYTES) == BINARY) {
            return AgentRequest.isReserved(frame.getShort(HEADER_AT));
        }
        return JSON_CODE
                .matcher(StandardCharsets.ISO_8859_1.decode(frame.position(HEADER_AT)))
                .results()
                .anyMatch(code -> AgentRequest.isReserved(Integer.parseInt(code.group(1))));
    }
}
