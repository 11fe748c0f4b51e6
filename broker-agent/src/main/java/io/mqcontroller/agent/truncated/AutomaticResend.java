package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.util.HashMap;
import java.util.Map;

/**
 * Resends open losses without an operator, one request's worth at a time. It leaves alone a tail of unknown origin, which may belong to
 * another group or have been consumed long ago.
 */
final class AutomaticResend {
    private static final long FIRST_RETRY_MS = 2_000;
    private static final long LAST_RETRY_MS = 300_000;

    private final SavedTails tails;
    private final AgentListener log;
    private final Map<String, Attempt> attempts = new HashMap<>();

    private record Attempt(long position, long dueMs, long retryMs) {}

    AutomaticResend(SavedTails tails, AgentListener log) {
        this.tails = tails;
        this.log = log;
    }

    void step(long nowMs) throws InterruptedException {
        for (SavedTail tail : tails.all()) {
            Attempt attempt = attempts.getOrDefault(tail.id(), new Attempt(0, nowMs, FIRST_RETRY_MS));
            if (!tail.isOpenLoss() || tail.summary().getAcknowledged() != TruncationAck.TRUNCATION_ACK_POSSIBLE) {
                attempts.remove(tail.id());
            } else if (attempt.dueMs() <= nowMs) {
                attempts.put(tail.id(), advance(tail, attempt, nowMs));
                return;
            }
        }
    }

    private Attempt advance(SavedTail tail, Attempt attempt, long nowMs) throws InterruptedException {
        TruncationResponse response = tails.serve(TruncationRequest.newBuilder()
                .setAction(TruncationAction.TRUNCATION_ACTION_RESEND)
                .setId(tail.id())
                .setPosition(attempt.position())
                .build());
        if (!tail.isOpenLoss() || (response.getError().isEmpty() && !response.getComplete())) {
            return new Attempt(response.getNextPosition(), nowMs, attempt.retryMs());
        }
        log.warn(
                "cannot resend all of " + tail.id() + ", and tries again in " + attempt.retryMs() + " ms: "
                        + tail.summary().getResendError(),
                null);
        return new Attempt(0, nowMs + attempt.retryMs(), Math.min(LAST_RETRY_MS, 2 * attempt.retryMs()));
    }
}
