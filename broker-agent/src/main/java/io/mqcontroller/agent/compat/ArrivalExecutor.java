package io.mqcontroller.agent.compat;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.jspecify.annotations.NullMarked;

/**
 * Stands in for the threads of a request processor, which is the only place where RocketMQ shows a request on its arrival. It has no
 * threads to stop; RocketMQ stops its pools through its own references.
 */
@NullMarked
public final class ArrivalExecutor extends AbstractExecutorService {
    private static final Future<?> IGNORED = CompletableFuture.completedFuture(null);

    private final Consumer<RequestTask> receiver;

    /** @param receiver gets requests that are not authenticated yet, and must not block */
    public ArrivalExecutor(Consumer<RequestTask> receiver) {
        this.receiver = receiver;
    }

    /** The only method that RocketMQ's server calls. It ignores the result. */
    @Override
    public Future<?> submit(Runnable task) {
        execute(task);
        return IGNORED;
    }

    @Override
    public void execute(Runnable task) {
        receiver.accept((RequestTask) task);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
