package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.compat.ArrivalExecutor;
import io.mqcontroller.agent.rocketmq.compat.ClientInternals;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.jspecify.annotations.NullMarked;

/** Stands in for the threads of a request processor, and passes each request to {@link RequestAdmission} on arrival. */
@NullMarked
public final class AdmittingExecutor extends AbstractExecutorService {
    private final RequestAdmission admission;
    private final RequestKind kind;
    private final ExecutorService threads;

    public AdmittingExecutor(RequestAdmission admission, RequestKind kind, ExecutorService threads) {
        this.admission = admission;
        this.kind = kind;
        this.threads = threads;
    }

    /** Replaces a processor's threads, and keeps its admission and its observer if it has them. */
    public static ExecutorService replaceThreads(ExecutorService registered, ExecutorService threads) {
        if (registered instanceof ArrivalExecutor observed) {
            return observed.withThreads(inner -> replaceThreads(inner, threads));
        }
        return registered instanceof AdmittingExecutor old
                ? new AdmittingExecutor(old.admission, old.kind, threads)
                : threads;
    }

    /** The only method that RocketMQ's server calls. It ignores the result. */
    @Override
    public Future<?> submit(Runnable processing) {
        RequestTask task = (RequestTask) processing;
        admission.onArrival(new Call.Arrival(
                kind, ClientInternals.channelOf(task), ClientInternals.requestOf(task), task, threads));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    @Override
    public void shutdown() {
        threads.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return threads.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return threads.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return threads.awaitTermination(timeout, unit);
    }
}
