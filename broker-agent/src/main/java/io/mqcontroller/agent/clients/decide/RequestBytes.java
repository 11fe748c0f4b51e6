package io.mqcontroller.agent.clients.decide;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the bytes of each request for as long as the {@link AdmissionQueue} or a processor holds it. The processor can be the last: a
 * send that is one-way, has timed out or has lost its client stays in memory until the store has confirmed it or given up.
 */
@NullMarked
final class RequestBytes {
    private final Map<Object, Share> shares = new LinkedHashMap<>();
    private long total;

    private static final class Share {
        final long bytes;
        boolean unfinished = true;

        /** When the processor has certainly dropped the request; the minimum if no processor has it. */
        long processedByMs = Long.MIN_VALUE;

        Share(long bytes) {
            this.bytes = bytes;
        }
    }

    long total() {
        return total;
    }

    void onArrival(ClientRequest request) {
        shares.computeIfAbsent(request.content(), _ -> {
                    total += request.bytes();
                    return new Share(request.bytes());
                })
                .unfinished = true;
    }

    /** @param processedByMs needed because RocketMQ drops some requests without a notice, and their bytes must not stay counted */
    void onProcessing(Object content, long processedByMs) {
        Share share = shares.get(content);
        if (share != null) {
            share.processedByMs = processedByMs;
        }
    }

    void onProcessed(Object content) {
        Share share = shares.get(content);
        if (share != null && share.unfinished) {
            share.processedByMs = Long.MIN_VALUE;
        } else if (share != null) {
            release(content, share);
        }
    }

    void onFinished(Object content) {
        Share share = shares.get(content);
        if (share != null && share.processedByMs != Long.MIN_VALUE) {
            share.unfinished = false;
        } else if (share != null) {
            release(content, share);
        }
    }

    void expire(long nowMs) {
        for (var all = shares.values().iterator(); all.hasNext(); ) {
            Share share = all.next();
            if (!share.unfinished && nowMs >= share.processedByMs) {
                all.remove();
                total -= share.bytes;
            }
        }
    }

    private void release(Object content, Share share) {
        shares.remove(content);
        total -= share.bytes;
    }
}
