package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.GetTopicConfigRequestHeader;

/**
 * Fetches single topics ahead of the table of all topics. A slave needs a topic before it confirms the topic's first message, and before
 * it builds the first entry of a queue. All changes of topics run on one thread here, so an older response never overwrites a newer one.
 */
final class TopicRefresh {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long WAIT_MS = 3_000;
    /** A master that does not respond must not delay the dispatch of every new queue. */
    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final MasterClient master;
    private final Consumer<TopicConfig> take;
    private final Throttle.Task sync;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(BrokerAgent.daemons("mqagent-copy-topics"));
    private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();

    private volatile long currentUntil = -1;
    private volatile long pausedUntilNanos = System.nanoTime();

    private volatile long missedAtLogEnd = -1;

    TopicRefresh(MasterClient master, Consumer<TopicConfig> take, Throttle.Task sync) {
        this.sync = sync;
        this.master = master;
        this.take = take;
    }

    /** Records that all topics are at least as new as the messages before this position of the commit log. */
    void noteCurrent(long position) {
        currentUntil = position;
        pausedUntilNanos = System.nanoTime();
    }

    /** Runs a change of topics after all earlier ones, and waits for it. */
    void runInOrder(Throttle.Task change) throws Exception {
        submit(change).get();
    }

    /** Whether a topic may be missing after a failure, until all topics are known to be current again. */
    boolean hasMissed() {
        return missedAtLogEnd > currentUntil;
    }

    /**
     * Makes these topics at least as new as the message at this position, and syncs them. Returns false if the master is no longer
     * followed. A failure does not stop the replication of the commit log, but is {@linkplain #hasMissed recorded}.
     */
    boolean refresh(Set<String> topics, long position, long logEnd) {
        if (position < currentUntil) {
            return true;
        }
        if (System.nanoTime() - pausedUntilNanos < 0) {
            missedAtLogEnd = logEnd;
            return true;
        }
        try {
            submit(() -> fetch(topics)).get(WAIT_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (CancellationException | RejectedExecutionException closed) {
            // A promotion may be waiting for the caller.
            return false;
        } catch (ExecutionException | TimeoutException e) {
            missedAtLogEnd = logEnd;
            pausedUntilNanos = System.nanoTime() + PAUSE_AFTER_FAILURE_NANOS;
            LOG.warn("agent: topics {} could not be fetched from {}: {}", topics, master.address(), e.toString());
            return true;
        }
    }

    /** Releases all callers immediately. */
    void close() {
        thread.shutdown();
        waiting.forEach(done -> done.cancel(false));
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Identity is meant.
    private CompletableFuture<Void> submit(Throttle.Task task) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        waiting.add(done);
        thread.execute(() -> {
            try {
                if (!done.isCancelled()) {
                    task.run();
                }
                done.complete(null);
            } catch (Exception | LinkageError e) {
                done.completeExceptionally(e);
            } finally {
                waiting.remove(done);
            }
        });
        return done;
    }

    private void fetch(Set<String> topics) throws Exception {
        for (String topic : topics) {
            fetch(topic);
        }
        sync.run();
    }

    private void fetch(String topic) throws Exception {
        GetTopicConfigRequestHeader header = new GetTopicConfigRequestHeader();
        header.setTopic(topic);
        RemotingCommand response = master.call(RequestCode.GET_TOPIC_CONFIG, header, null);
        if (response.getCode() != ResponseCode.TOPIC_NOT_EXIST) {
            take.accept(RemotingSerializable.decode(master.bodyOf(response), TopicConfig.class));
        }
    }
}
