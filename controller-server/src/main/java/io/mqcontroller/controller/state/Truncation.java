package io.mqcontroller.controller.state;

import java.util.List;

/**
 * Describes a tail that a replica truncated from its commit log and saved, as its agent has counted it. The fields are those of
 * {@code TruncationSummary} in {@code truncation.proto}.
 */
public record Truncation(
        String id,
        String directory,
        long truncatedAtWallMs,
        long fromOffset,
        int firstEpoch,
        int lastEpoch,
        long messages,
        long bytes,
        long internalRecords,
        long unreadableBytes,
        long firstStoredWallMs,
        long lastStoredWallMs,
        List<Topic> topics,
        int topicCount,
        Acknowledged acknowledged,
        State state,
        long resentMessages,
        String resendError) {
    public Truncation {
        topics = List.copyOf(topics);
    }

    /** Counts the tail's messages of one topic. */
    public record Topic(String name, long messages) {}

    /** Says whether a producer can have received an acknowledgement for a message of the tail. */
    public enum Acknowledged {
        UNKNOWN,
        POSSIBLE,
        NEVER
    }

    /** Says what the agent has done with the tail. */
    public enum State {
        OPEN,
        RESENT,
        DISMISSED
    }

    /** Whether the tail is known to hold no message of a client. */
    public boolean isEmpty() {
        return messages == 0 && unreadableBytes == 0;
    }
}
