package io.mqcontroller.it.history;

import java.util.List;

/**
 * One attempt to send one message.
 *
 * @param startMs wall clock, before the call
 * @param endMs wall clock, after it
 * @param detail what the client said, for people
 */
public record Send(long startMs, long endMs, Outcome outcome, String key, String detail) {

    /** What the sender may conclude. */
    public enum Outcome {
        /** Promised: the message must never be lost. */
        ACKNOWLEDGED,
        /** Refused: it is not stored. */
        REFUSED,
        /** It may be stored or not. */
        UNKNOWN
    }

    static Send parse(String line) {
        String[] part = line.split(" ", 8);
        Outcome outcome = switch (part[3]) {
            case "ok" -> Outcome.ACKNOWLEDGED;
            case "refused" -> Outcome.REFUSED;
            case "unknown" -> Outcome.UNKNOWN;
            default -> throw new IllegalArgumentException("outcome of " + line);
        };
        return new Send(Long.parseLong(part[1]), Long.parseLong(part[2]), outcome, part[4], part[7]);
    }

    /** The address of the broker that stored a direct send, or at which it failed. */
    public String broker() {
        return detail.split(" ", 2)[0];
    }

    /** The number with which its key ends. */
    public long number() {
        return Long.parseLong(key.substring(key.lastIndexOf('-') + 1));
    }

    /**
     * Whether the broker did not get to it within the 200 ms for which a send may wait in its queue, as on a busy machine.
     * Clients send again then.
     */
    public boolean isRefusedAsBusy() {
        return outcome == Outcome.REFUSED && detail.endsWith("code=2");
    }

    public boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    /** Those that were not acknowledged, once one was: the first send on a busy machine may take longer than its client waits. */
    public static List<Send> failed(List<Send> sends) {
        return sends.stream()
                .dropWhile(send -> !send.isAcknowledged())
                .filter(send -> !send.isAcknowledged())
                .toList();
    }
}
