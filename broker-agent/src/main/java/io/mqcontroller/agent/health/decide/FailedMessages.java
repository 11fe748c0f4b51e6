package io.mqcontroller.agent.health.decide;

import io.mqcontroller.agent.core.Deadlines;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognizes the attempts of a message that has already failed. A client that closes its connection retries all its pending sends, while
 * their first attempts still wait for a response.
 */
public final class FailedMessages {
    private static final int MAX_REMEMBERED = 16_384;

    private final Map<String, Long> deadlinesMs = new LinkedHashMap<>();

    /** Returns whether this is a new failure. After a client's timeout, the same message is a new send. */
    public boolean add(String message, long deadlineMs) {
        Long knownMs = deadlinesMs.get(message);
        if (knownMs != null && deadlineMs - knownMs < Deadlines.DEFAULT_CLIENT_TIMEOUT_MS) {
            return false;
        }
        deadlinesMs.put(message, deadlineMs);
        if (deadlinesMs.size() > MAX_REMEMBERED) {
            deadlinesMs.remove(deadlinesMs.keySet().iterator().next());
        }
        return true;
    }
}
