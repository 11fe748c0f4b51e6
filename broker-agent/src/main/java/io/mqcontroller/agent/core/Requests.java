package io.mqcontroller.agent.core;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tracks the requests to the leader that are not answered yet. */
final class Requests {
    /** A request may wait for a lease or a heartbeat while later ones are answered, but not for so long. */
    private static final long LONGEST_WAIT_MS = 90_000;

    private final SharedState shared;
    private final LeaderSearch search;
    private final SortedMap<Long, Sent> waiting = new TreeMap<>();
    private long lastNumber;
    private long answeredMs = SharedState.NEVER;

    /** @param number grows over all connections */
    record Sent(long number, ControllerRequest content, long sentMs) {}

    Requests(SharedState shared, LeaderSearch search) {
        this.shared = shared;
        this.search = search;
    }

    /** Sends a request. To be called only while connected to a leader. */
    Sent ask(ControllerRequest content) {
        Sent sent = new Sent(++lastNumber, content, shared.nowMs);
        waiting.put(sent.number, sent);
        shared.actions.add(new AgentAction.Ask(search.connection(), sent.number, content));
        return sent;
    }

    /** Sends a request to the leader that was left for its silence. An answer only shows that this leader is still there. */
    Sent askSilentLeader(ControllerRequest content) {
        Sent sent = new Sent(++lastNumber, content, shared.nowMs);
        shared.actions.add(new AgentAction.Ask(search.silentConnection(), sent.number, content));
        return sent;
    }

    boolean isWaiting(Class<? extends ControllerRequest> kind) {
        return waiting.values().stream().anyMatch(sent -> kind.isInstance(sent.content));
    }

    int waiting() {
        return waiting.size();
    }

    /** Returns the request that is answered, or null if it was given up. */
    Sent onAnswered(long number) {
        answeredMs = shared.nowMs;
        Sent sent = waiting.remove(number);
        if (sent != null && sent.content instanceof ControllerRequest.Heartbeat) {
            search.latency().onRoundTrip(sent.sentMs);
        }
        return sent;
    }

    /** The connection is gone, and with it all answers. */
    List<Sent> takeAll() {
        List<Sent> all = new ArrayList<>(waiting.values());
        waiting.clear();
        return all;
    }

    boolean isOverdue() {
        return shared.nowMs >= dueMs();
    }

    /** When the leader counts as silent: not while answers keep coming, however late each is. */
    long dueMs() {
        if (waiting.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long silentSinceMs = Math.max(oldestSentMs(), answeredMs);
        return Math.min(silentSinceMs + search.latency().timeoutMs(), oldestSentMs() + LONGEST_WAIT_MS);
    }

    /** To be called only while a request waits. */
    long oldestSentMs() {
        return waiting.get(waiting.firstKey()).sentMs;
    }
}
