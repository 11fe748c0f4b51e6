package io.mqcontroller.it.history;

/** Lists the ways on which a message reaches its queue. */
public enum QueueType {
    PLAIN,
    /** Delayed by a level. */
    DELAYED,
    /** Delayed by the timer wheel. */
    TIMED,
    BATCH,
    COMPACTED,
    /** Sent to the topic, and consumed from a light queue. */
    LIGHT;

    /** Whether the broker stores the message again when it is due. It does so at least once. */
    public boolean isDeliveredLater() {
        return this == DELAYED || this == TIMED;
    }

    /** Whether the acknowledgement names the offset under which consumers receive the message. */
    public boolean acknowledgesOffset() {
        return !isDeliveredLater() && this != LIGHT;
    }
}
