package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.metadata.MasterRequests;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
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

    private final MasterRequests master;
    private final TableFollower follower;
    private final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
    private boolean closed;

    /** The newest fetch of single topics. They run in order, so that an older configuration never replaces a newer one. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    private volatile long pausedUntilNanos = System.nanoTime();

    private volatile long missedAtLogEnd = -1;

    TopicRefresh(MasterRequests master, TableFollower follower) {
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
            (follower.copiesWhole() ? fetchInTurn(topics) : follower.refresh()).get(WAIT_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (CancellationException ended) {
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
    synchronized void close() {
        closed = true;
        waiting.forEach(done -> done.cancel(false));
    }

    private synchronized CompletableFuture<Void> fetchInTurn(Set<String> topics) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (closed) {
            done.cancel(false);
            return done;
        }
        waiting.removeIf(CompletableFuture::isDone);
        waiting.add(done);
        last = last.thenCompose(before -> fetch(topics)).handle((none, failure) -> {
            var _ = failure == null ? done.complete(null) : done.completeExceptionally(failure);
            return null;
        });
        return done;
    }

    private CompletableFuture<Void> fetch(Set<String> topics) {
        CompletableFuture<Map<String, String>> all = CompletableFuture.completedFuture(new HashMap<>());
        for (String topic : topics) {
            all = all.thenCompose(fetched -> fetch(topic, fetched));
        }
        return all.thenAcceptAsync(
                fetched -> {
                    try {
                        follower.takeUnstamped(fetched);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                JobKind.FETCH_TOPICS);
    }

    private CompletableFuture<Map<String, String>> fetch(String topic, Map<String, String> fetched) {
        GetTopicConfigRequestHeader header = new GetTopicConfigRequestHeader();
        header.setTopic(topic);
        return master.send(RequestCode.GET_TOPIC_CONFIG, header, response -> {
            if (response.getCode() != ResponseCode.TOPIC_NOT_EXIST) {
                TopicConfig config = RemotingSerializable.decode(master.bodyOf(response), TopicConfig.class);
                fetched.put(topic, RemotingSerializable.toJson(config, false));
            }
            return fetched;
        });
    }
}
