package io.mqcontroller.agent.log;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/**
 * Identifies the last message of a slave's log. A master that has it, within common epochs, has the same history.
 *
 * @param header in hexadecimal
 */
@NullMarked
public record LogSeal(long offset, String header) {

    static LogSeal of(long offset, byte[] message) {
        return new LogSeal(offset, HexFormat.of().formatHex(headerOf(message)));
    }

    /** The header identifies a message. A copy that is torn or corrupt after it is left to the comparison of logs. */
    static byte[] headerOf(byte[] message) {
        return Arrays.copyOf(message, Math.min(message.length, MessageBytes.IDENTITY_BYTES));
    }

    boolean isIn(LogRanges log) {
        return offset >= log.begin()
                && offset < log.end()
                && !header.isEmpty()
                && header.equals(of(offset, log.read(offset, MessageBytes.IDENTITY_BYTES)).header);
    }
}
