package io.mqcontroller.agent.metadata;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;

/**
 * Replicates one kind of state from one master, as a step function. It has no thread and never waits: a step does what can be done now,
 * and says when the next one is due. A job drives it in a broker, and virtual time in the simulation.
 */
@NullMarked
public interface Follower {
    /** The changes that a follower gets or offers in one request end after this size. */
    int PAGE_BYTES = 1 << 20;

    /**
     * May wait for the disk. For one thread at a time.
     *
     * @throws IOException if a request has failed; the next step begins a new round
     */
    Next step() throws IOException;

    /** Says when the next step is due. */
    sealed interface Next {}

    /** The next step is due when this request has ended, in whatever way. */
    record Await(CompletableFuture<?> response) implements Next {}

    /** The next step is due after this time, or when the follower is woken. */
    record Pause(long ms) implements Next {}

    /** Returns the result of a request that has ended, or throws its failure. */
    static <T> T resultOf(CompletableFuture<T> response) throws IOException {
        try {
            return response.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e;
        }
    }
}
