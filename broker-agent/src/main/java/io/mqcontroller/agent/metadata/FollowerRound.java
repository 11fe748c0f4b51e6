package io.mqcontroller.agent.metadata;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Runs the steps of a {@link Follower} up to its next pause, as one round of a job. It holds no thread while a request is open. */
@NullMarked
public record FollowerRound(Follower follower, JobKind kind) implements Job.AsyncRound {
    @Override
    public CompletionStage<Long> begin() {
        CompletableFuture<Long> pauseMs = new CompletableFuture<>();
        step(pauseMs);
        return pauseMs;
    }

    private void step(CompletableFuture<Long> pauseMs) {
        try {
            Follower.Next next = follower.step();
            if (next instanceof Follower.Await await) {
                await.response().whenComplete((result, failure) -> kind.execute(() -> step(pauseMs)));
            } else {
                pauseMs.complete(((Follower.Pause) next).ms());
            }
        } catch (IOException | RuntimeException | Error e) {
            pauseMs.completeExceptionally(e);
        }
    }
}
