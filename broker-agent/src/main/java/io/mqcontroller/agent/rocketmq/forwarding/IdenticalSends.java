package io.mqcontroller.agent.rocketmq.forwarding;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the forwarded sends that a commit log cannot tell apart: one message, sent repeatedly within a millisecond. A repetition of one
 * could join the copy of another, and two acknowledgements would stand for one message. For any thread.
 */
@NullMarked
final class IdenticalSends {
    /** Identical sends arrive together. */
    private static final int MAX_REMEMBERED = 4_096;

    /** A collision only prevents a repetition. */
    private record Key(long bornWallMs, int propertiesHash) {}

    private final Map<Key, AtomicInteger> recent = new LinkedHashMap<>();

    /** Returns how many sends are like this one, itself included. Later arrivals raise the number. */
    synchronized AtomicInteger add(RemotingCommand send) {
        Key key = new Key(
                SendField.BORN.numberIn(send), SendField.PROPERTIES.in(send).hashCode());
        AtomicInteger count = recent.computeIfAbsent(key, first -> new AtomicInteger());
        count.incrementAndGet();
        if (recent.size() > MAX_REMEMBERED) {
            recent.remove(recent.keySet().iterator().next());
        }
        return count;
    }
}
