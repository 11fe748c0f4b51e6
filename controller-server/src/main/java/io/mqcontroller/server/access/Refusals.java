package io.mqcontroller.server.access;

import io.mqcontroller.server.port.ClientText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers who asked for something without a right to it, refused or not: what an operator looks at before he turns the refusal
 * on. Bounded in entries and in their length, since unauthenticated clients can fill it. Any thread.
 */
public final class Refusals {
    private static final int MAX_KEPT = 1_000;
    private static final int MAX_TEXT_CHARS = 256;

    private final Map<Key, Long> lastMs = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param who name or address
     * @param request what he asked for
     * @param why what he lacks
     */
    private record Key(String who, String request, String why) {}

    /** @param agoMs since he asked last */
    public record Refusal(String who, String request, String why, long agoMs) {}

    synchronized void add(String who, String request, String why, long nowMs) {
        lastMs.put(new Key(cut(who), cut(request), cut(why)), nowMs);
        if (lastMs.size() > MAX_KEPT) {
            lastMs.remove(lastMs.keySet().iterator().next());
        }
    }

    private static String cut(String text) {
        return ClientText.cut(text, MAX_TEXT_CHARS);
    }

    /** Those within this time, the newest first. */
    public synchronized List<Refusal> since(long withinMs, long nowMs) {
        List<Refusal> found = new ArrayList<>();
        lastMs.forEach((key, ms) -> {
            if (nowMs - ms <= withinMs) {
                found.add(0, new Refusal(key.who(), key.request(), key.why(), nowMs - ms));
            }
        });
        return found;
    }
}
