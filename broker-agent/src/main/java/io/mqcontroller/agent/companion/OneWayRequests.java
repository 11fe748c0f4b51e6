package io.mqcontroller.agent.companion;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Selects the one-way requests of a client that has closed its connection. It repeats the others, or has reported them as failed. */
@NullMarked
final class OneWayRequests {
    private static final int HEADER_AT = 8;
    private static final int BINARY = 1;
    private static final int BINARY_FLAG_AT = 9;
    private static final int ONE_WAY = 2;

    /** A message's own flag is a string among the header's fields, so it does not match. */
    private static final Pattern JSON_FLAG = Pattern.compile("\"flag\"\\s*:\\s*(\\d{1,9})");

    private OneWayRequests() {}

    /** Ends at the first bytes that are no complete frame, such as those of a TLS handshake. Consumes nothing. */
    static ByteBuffer of(ByteBuffer received) {
        ByteBuffer selected = ByteBuffer.allocate(received.remaining());
        ByteBuffer rest = received.slice();
        while (rest.remaining() >= HEADER_AT) {
            int frameBytes = Integer.BYTES + rest.getInt(0);
            int headerBytes = rest.getInt(Integer.BYTES) & 0xFF_FFFF;
            if (frameBytes < HEADER_AT + headerBytes || frameBytes > rest.remaining()) {
                break;
            }
            if (isOneWay(rest.slice(HEADER_AT, headerBytes), rest.get(Integer.BYTES) == BINARY)) {
                selected.put(rest.slice(0, frameBytes));
            }
            rest = rest.position(frameBytes).slice();
        }
        return selected.flip();
    }

    private static boolean isOneWay(ByteBuffer header, boolean binary) {
        if (binary) {
            return header.remaining() >= BINARY_FLAG_AT + Integer.BYTES
                    && (header.getInt(BINARY_FLAG_AT) & ONE_WAY) != 0;
        }
        return JSON_FLAG
                .matcher(StandardCharsets.ISO_8859_1.decode(header))
                .results()
                .anyMatch(flag -> (Integer.parseInt(flag.group(1)) & ONE_WAY) != 0);
    }
}
