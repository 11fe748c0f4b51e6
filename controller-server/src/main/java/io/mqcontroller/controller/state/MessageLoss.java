package io.mqcontroller.controller.state;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Describes messages that a replica had, and that a later master lacks.
 *
 * @param estimate by the leader, at the failover
 * @param truncation the exact count by the replica's agent, which takes precedence
 */
public record MessageLoss(
        BrokerId replica, State state, long atWallMs, Optional<Estimate> estimate, Optional<Truncation> truncation) {
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    public MessageLoss {
        if (estimate.isEmpty() && truncation.isEmpty()) {
            throw new IllegalArgumentException("a loss needs an estimate or a truncation");
        }
    }

    /** Says whether an operator still has to act. The names are stored, and are codes that users rely on. */
    public enum State {
        OPEN,
        RECOVERED,
        DISMISSED,
        HARMLESS
    }

    /**
     * Holds what the heartbeats prove of a loss.
     *
     * @param masterEpoch of the master that lacks the messages
     * @param bytes a lower bound; 0 if an unclean election has lost an unknown amount
     */
    public record Estimate(int masterEpoch, long bytes, boolean unclean) {}

    /** Unique within the replica. */
    public String id() {
        return truncation
                .map(Truncation::id)
                .orElseGet(() -> "epoch-" + estimate.orElseThrow().masterEpoch());
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    public boolean isUnclean() {
        return estimate.filter(Estimate::unclean).isPresent();
    }

    public long bytes() {
        return truncation
                .map(tail -> tail.bytes() + tail.unreadableBytes())
                .orElseGet(() -> estimate.orElseThrow().bytes());
    }

    public MessageLoss with(State next) {
        return new MessageLoss(replica, next, atWallMs, estimate, truncation);
    }

    /** One sentence for operators, without the group and the time. */
    public String text() {
        String what = truncation
                .map(tail -> "replica " + replica + " truncated " + amount(tail.messages(), bytes()))
                .orElseGet(() -> "the master of epoch " + estimate.orElseThrow().masterEpoch()
                        + (bytes() == 0 ? " may lack" : " lacks at least " + size(bytes()) + " of")
                        + " messages that replica " + replica + " had");
        long resent = truncation.map(Truncation::resentMessages).orElse(0L);
        return what
                + switch (state) {
                    case OPEN ->
                        ", which may have been acknowledged" + (resent > 0 ? "; " + resent + " resent so far" : "");
                    case RECOVERED -> "; all were recovered";
                    case DISMISSED -> "; an operator dismissed the loss";
                    case HARMLESS -> "; no acknowledged message was lost";
                };
    }

    /** For instance {@code 364 messages (5.6 MiB)}. */
    public static String amount(long messages, long bytes) {
        return messages + (messages == 1 ? " message (" : " messages (") + size(bytes) + ")";
    }

    public static String size(long bytes) {
        if (bytes < 1024) {
            return bytes + " B";
        }
        int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.1f %s", (double) bytes / (1L << 10 * power), UNITS.get(power - 1));
    }
}
