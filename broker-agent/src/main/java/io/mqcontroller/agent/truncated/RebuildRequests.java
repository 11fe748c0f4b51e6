package io.mqcontroller.agent.truncated;

import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.shared.broker.StoreSetAside;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Serves an operator's request to rebuild this slave: records it in the store, and ends the broker for its supervisor to restart. */
@NullMarked
public final class RebuildRequests {
    private final StoreSetAside store;
    private final BooleanSupplier isMaster;
    private final Executor later;
    private final Runnable restart;

    /** The old store, from the start that set it aside until this replica has caught up. */
    private volatile Optional<Path> running;

    /** @param later delays the restart, which closes the connection that the response needs */
    public RebuildRequests(
            StoreSetAside store,
            Optional<Path> setAsideAtStart,
            BooleanSupplier isMaster,
            Executor later,
            Runnable restart) {
        this.store = store;
        this.isMaster = isMaster;
        this.later = later;
        this.restart = restart;
        running = setAsideAtStart;
    }

    public void onCaughtUp() {
        running = Optional.empty();
    }

    /** Blocks on the disk. */
    public TruncationResponse serve(TruncationRequest request) {
        TruncationResponse.Builder response = TruncationResponse.newBuilder().setComplete(true);
        Optional<Path> earlier = running;
        if (earlier.isPresent()) {
            return response.setRebuilding(true)
                    .setSetAsideDirectory(earlier.get().toString())
                    .setDiscards(Files.notExists(earlier.get()))
                    .build();
        } else if (isMaster.getAsBoolean()) {
            return response.setError("it has become master; switch over first").build();
        }
        try {
            Path directory = store.plan(request.getMasterLogBytes(), request.getDiscard(), Instant.now());
            if (!request.getDryRun()) {
                store.request(directory, request.getDiscard());
                later.execute(() -> restartUnlessElected(directory));
            }
            return response.setSetAsideDirectory(directory.toString())
                    .setDiscards(request.getDiscard())
                    .build();
        } catch (IOException e) {
            return response.setError("cannot set the store aside: " + e.getMessage())
                    .build();
        }
    }

    /** A replica that was elected meanwhile may have the only copy. */
    private void restartUnlessElected(Path directory) {
        if (!isMaster.getAsBoolean()) {
            restart.run();
            return;
        }
        try {
            store.withdraw(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot cancel the rebuild; delete its marker before the next start", e);
        }
    }
}
