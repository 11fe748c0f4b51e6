package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.peers.Peer;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.HashMap;
import java.util.Map;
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
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.GetTopicConfigRequestHeader;

/**
 * Brings a slave's topics up to date on demand. A slave needs a topic before it confirms the topic's first message, and before
 * it builds the first entry of a queue. From a master that serves only whole tables, it fetches the single topics.
 */
final class TopicRefresh {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long WAIT_MS = 3_000;
    /** A master that does not respond must not delay the dispatch of every new queue. */
    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final MasterClient master;
    private final TableFollower follower;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(BrokerAgent.daemons("mqagent-fetch-topic"));
    private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();

    private volatile long pausedUntilNanos = System.nanoTime();

    private volatile long missedAtLogEnd = -1;

    TopicRefresh(MasterClient master, TableFollower follower) {
        this.master = master;
        this.follower = follower;
    }

    /** Whether a topic may be missing after a failure, until all topics are known to be current again. */
    boolean hasMissed() {
        return missedAtLogEnd > follower.currentUntil();
    }

    /**
     * Makes these topics at least as new as the message at this position, and syncs them. Returns false if the master is no longer
     * followed. A failure does not stop the replication of the commit log, but is {@linkplain #hasMissed recorded}.
     */
    boolean refresh(Set<String> topics, long position, long logEnd) {
        if (position < follower.currentUntil()) {
            return true;
        }
        if (hasMissed() && System.nanoTime() - pausedUntilNanos < 0) {
            missedAtLogEnd = logEnd;
            return true;
        }
        try {
            (follower.copiesWhole() ? submit(() -> fetch(topics)) : follower.refresh())
                    .get(WAIT_MS, TimeUnit.MILLISECONDS);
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
        Map<String, String> fetched = new HashMap<>();
        for (String topic : topics) {
            GetTopicConfigRequestHeader header = new GetTopicConfigRequestHeader();
            header.setTopic(topic);
            try {
                TopicConfig config = RemotingSerializable.decode(
                        master.fetch(RequestCode.GET_TOPIC_CONFIG, header), TopicConfig.class);
                fetched.put(topic, RemotingSerializable.toJson(config, false));
            } catch (Peer.RejectedException e) {
                if (e.code() != ResponseCode.TOPIC_NOT_EXIST) {
                    throw e;
                }
            }
        }
        follower.takeUnstamped(fetched);
    }
}
