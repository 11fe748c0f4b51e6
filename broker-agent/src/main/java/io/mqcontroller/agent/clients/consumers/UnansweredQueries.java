package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.compat.RequestFields;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a consumer whose offset query found no master from starting at the end of its queue.
 *
 * <p>Without a master there is no safe response. The Java client 4.9.7 takes a rejection for "no offset", and the C++ client takes
 * a timeout for it. Both then ask where the queue ends, and skip their backlog. So the query gets no response, and that second
 * request is rejected, after which the client starts over.
 */
@NullMarked
public final class UnansweredQueries {
    /** Longer than any client waits for the query. */
    public static final long STARTING_POINT_REJECTED_MS = 15_000;

    /** Shorter than any client waits, because the client may give up before this broker does. */
    private static final long OVERDUE_MS = 1_000;

    private static final int SLOTS = 10_000;

    private final LongSupplier nowMs;
    /** By the hash of the queue, so that the table stays small whatever clients send. */
    private final Map<Integer, Long> overdueAtMs = new ConcurrentHashMap<>();

    public UnansweredQueries(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    public void watch(RemotingCommand query, CompletableFuture<Boolean> answered) {
        answered.copy()
                .completeOnTimeout(false, OVERDUE_MS, TimeUnit.MILLISECONDS)
                .thenAccept(inTime -> {
                    if (!inTime) {
                        overdueAtMs.put(slotOf(query), nowMs.getAsLong());
                    }
                });
    }

    public boolean blocks(RemotingCommand startingPoint) {
        Long atMs = overdueAtMs.get(slotOf(startingPoint));
        return atMs != null && nowMs.getAsLong() - atMs < STARTING_POINT_REJECTED_MS;
    }

    private static int slotOf(RemotingCommand request) {
        return Math.floorMod(
                (RequestFields.get(request, "topic") + "/" + RequestFields.get(request, "queueId")).hashCode(), SLOTS);
    }
}
