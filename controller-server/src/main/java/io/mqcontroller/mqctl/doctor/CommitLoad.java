package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.CommitNothingRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.client.ToolConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/** Has a leader commit decisions that change nothing, and measures how long each takes. */
final class CommitLoad {
    private final Controllers controllers;
    private final Endpoint leader;

    CommitLoad(Controllers controllers, Endpoint leader) {
        this.controllers = controllers;
        this.leader = leader;
    }

    /**
     * @param atOnce decisions that are on their way at the same time
     * @param most decisions altogether
     */
    Timings measure(int atOnce, int most, Duration atMost) throws CallException {
        AtomicInteger left = new AtomicInteger(most);
        long end = System.nanoTime() + atMost.toNanos();
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        try {
            List<Future<List<Long>>> parts = new ArrayList<>();
            for (int i = 0; i < atOnce; i++) {
                parts.add(threads.submit(() -> commit(left, end)));
            }
            LongStream took = LongStream.empty();
            for (Future<List<Long>> part : parts) {
                took = LongStream.concat(took, part.get().stream().mapToLong(Long::longValue));
            }
            return new Timings(took.toArray());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof CallException told
                    ? told
                    : new CallException(ExitCode.FAILED, "cannot measure the commit performance: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallException(ExitCode.FAILED, "interrupted");
        } finally {
            threads.shutdownNow();
        }
    }

    /** At least one. */
    private List<Long> commit(AtomicInteger left, long endNanos) throws CallException, IOException {
        List<Long> took = new ArrayList<>();
        try (ToolConnection connection = controllers.connect(leader)) {
            do {
                long begin = System.nanoTime();
                Controllers.checked(
                        connection.call(
                                ClientFrame.newBuilder()
                                        .setOperator(OperatorRequest.newBuilder()
                                                .setCommitNothing(CommitNothingRequest.getDefaultInstance())),
                                (int) controllers.timeoutMs()),
                        leader);
                took.add(System.nanoTime() - begin);
            } while (left.decrementAndGet() > 0 && System.nanoTime() < endNanos);
        }
        return took;
    }
}
