package io.mqcontroller.agent.rocketmq.forwarding;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the sends that this master has begun to store and has not acknowledged, until their retries arrive. Applications also send
 * one message repeatedly on purpose, so each attempt is handed out once. For any thread.
 */
@NullMarked
final class FailedAttempts {
    /** Covers an application that waits a second before it retries. */
    static final long REMEMBERED_MS = 2_000;

    private static final int MAX_REMEMBERED = 65_536;

    private record Failed(EarlierAttempt attempt, long atMs) {}

    private final Map<String, Failed> byMessage = new LinkedHashMap<>();

    synchronized void add(String message, EarlierAttempt attempt, long nowMs) {
        byMessage.remove(message);
        byMessage.put(message, new Failed(attempt, nowMs));
        forgetOld(nowMs);
    }

    /** @param message called only while retries are expected */
    synchronized Optional<EarlierAttempt> take(Supplier<Optional<String>> message, long nowMs) {
        if (byMessage.isEmpty()) {
            return Optional.empty();
        }
        forgetOld(nowMs);
        return message.get().map(byMessage::remove).map(Failed::attempt);
    }

    /** Another master may have acknowledged these attempts since. */
    synchronized void clear() {
        byMessage.clear();
    }

    private void forgetOld(long nowMs) {
        Iterator<Failed> oldest = byMessage.values().iterator();
        while (oldest.hasNext()
                && (oldest.next().atMs() + REMEMBERED_MS <= nowMs || byMessage.size() > MAX_REMEMBERED)) {
            oldest.remove();
        }
    }
}
