package io.mqcontroller.agent.rocketmq.compat;

import io.netty.channel.Channel;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Stands in for the threads of a request processor, and shows each request to an observer before it waits for a thread. */
@NullMarked
public final class ArrivalExecutor extends AbstractExecutorService {
    private final BiConsumer<Channel, RemotingCommand> observer;
    private final ExecutorService threads;

    /** @param observer gets requests that are not authenticated yet, and must not block */
    public ArrivalExecutor(BiConsumer<Channel, RemotingCommand> observer, ExecutorService threads) {
        this.observer = observer;
        this.threads = threads;
    }

    /** Returns an executor with the same observer and other threads. */
    public ArrivalExecutor withThreads(UnaryOperator<ExecutorService> change) {
        return new ArrivalExecutor(observer, change.apply(threads));
    }

    /** The only method that RocketMQ's server calls. */
    @Override
    public Future<?> submit(Runnable processing) {
        if (processing instanceof RequestTask task) {
            observer.accept(ClientInternals.channelOf(task), ClientInternals.requestOf(task));
        }
        return threads.submit(processing);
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
