package io.mqcontroller.it.history;

import java.util.List;

/**
 * What a consumer received from one queue of one broker.
 *
 * @param end the offset that the queue's next message will get
 */
public record QueueReading(List<Delivery> deliveries, long end) {
    /** A message under its queue offset. */
    public record Delivery(long offset, String key) {}
}
