package io.mqcontroller.mqctl.admin;

import io.mqcontroller.wire.client.CallException;
import java.util.Map;

/** Reads the positions of one broker's queues. The methods block. */
public interface QueueProbe {
    long start(String topic, int queue) throws CallException;

    long end(String topic, int queue) throws CallException;

    /** Whether a message with this tag is at or after the offset. */
    boolean hasTag(String topic, int queue, long offset, String tag) throws CallException;

    /** By delay level, the offset of its next message. */
    Map<Integer, Long> delayOffsets() throws CallException;

    long pendingTimers() throws CallException;

    /** The value of a key of {@code broker.conf}; empty if the release has no such key. */
    String setting(String key);
}
