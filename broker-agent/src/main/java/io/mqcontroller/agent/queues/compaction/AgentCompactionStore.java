package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.utils.CleanupPolicyUtils;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.kv.CompactionStore;
import org.apache.rocketmq.store.queue.ConsumeQueueStore;

/**
 * Replaces RocketMQ's table of compaction logs by one whose logs can be exchanged. The files and the compaction stay RocketMQ's. Its own
 * copying is never started: it has neither TLS nor credentials, tries once, and a log that waits for it is never compacted.
 */
final class AgentCompactionStore extends CompactionStore {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long SWEEP_PERIOD_MS = JobKind.COMPACT.periodMs();

    private final DefaultMessageStore store;
    private final LogDirectories directories;
    private final CompactedTopics replication;
    private final Map<QueueId, CompactedQueue> queues = new ConcurrentHashMap<>();
    /** The topic under which each log last had a consume queue. A topic that is created again is another object. */
    private final Map<QueueId, TopicConfig> owners = new ConcurrentHashMap<>();

    AgentCompactionStore(DefaultMessageStore store, QueueHost host) {
        super(store);
        this.store = store;
        directories = new LogDirectories(this);
        replication = new CompactedTopics(store, host, this);
    }

    CompactedTopics replication() {
        return replication;
    }

    @Override
    public void load(boolean exitOk) throws IOException {
        directories.removeDrafts();
        for (QueueId id : directories.stored()) {
            queue(id);
            owners.put(id, store.getTopicConfig(id.topic()).orElseGet(TopicConfig::new));
        }
        new Job(JobKind.COMPACT).repeatOn(getCompactionSchedule(), SWEEP_PERIOD_MS, SWEEP_PERIOD_MS, this::sweep);
    }

    /** The readable queues of all compacted topics. */
    List<QueueId> configured() {
        List<QueueId> ids = new ArrayList<>();
        for (TopicConfig topic : store.getTopicConfigs().values()) {
            if (CleanupPolicyUtils.isCompaction(Optional.of(topic))) {
                for (int number = 0; number < topic.getReadQueueNums(); number++) {
                    ids.add(new QueueId(topic.getTopicName(), number));
                }
            }
        }
        return ids;
    }

    /** @throws UncheckedIOException if the log's files are corrupt, or RocketMQ has no such log for this type of store */
    CompactedQueue queue(QueueId id) {
        return queues.computeIfAbsent(id, this::open);
    }

    private CompactedQueue open(QueueId id) {
        try {
            CompactedQueue queue = new CompactedQueue(store, this, directories, id);
            int intervalMs = store.getMessageStoreConfig().getCompactionScheduleInternal();
            // The logs take turns, as in RocketMQ.
            long periodMs = 1L + intervalMs + ThreadLocalRandom.current().nextInt(Math.max(1, intervalMs));
            new Job(JobKind.COMPACT, "of " + id).repeatOn(getCompactionSchedule(), periodMs, periodMs, queue::compact);
            return queue;
        } catch (IOException e) {
            String advice = store.getQueueStore() instanceof ConsumeQueueStore
                    ? "check the disk"
                    : "from RocketMQ 5.4 on, compacted topics need storeType=default";
            throw new UncheckedIOException(
                    "compaction log of " + id + " cannot be opened; " + advice + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void doDispatch(DispatchRequest message, SelectMappedBufferResult bytes) throws IOException {
        int transaction = MessageSysFlag.getTransactionValue(message.getSysFlag());
        // The others have no place in a queue, and offset 0.
        if (transaction == MessageSysFlag.TRANSACTION_NOT_TYPE
                || transaction == MessageSysFlag.TRANSACTION_COMMIT_TYPE) {
            QueueId id = new QueueId(message.getTopic(), message.getQueueId());
            queue(id).dispatch(new StoredMessage(message, bytes.getByteBuffer()));
            noteOwner(id);
        }
    }

    void noteOwner(QueueId id) {
        store.getTopicConfig(id.topic()).ifPresent(topic -> owners.put(id, topic));
    }

    @Override
    public GetMessageResult getMessage(
            String group, String topic, int queueId, long offset, int maxMessages, int maxBytes) {
        QueueId id = new QueueId(topic, queueId);
        try {
            discardIfDeleted(id);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return queue(id).pull(group, offset, maxMessages, maxBytes);
    }

    /**
     * A missing consume queue alone is no deletion: an operator may have removed an expired one. On a slave it may also be in the middle
     * of its rebuild, so there the comparison with the master finds a topic that was created again.
     */
    @SuppressWarnings("ReferenceEquality") // A topic may be created again with an equal configuration.
    private void discardIfDeleted(QueueId id) throws IOException {
        Optional<TopicConfig> topic = store.getTopicConfig(id.topic());
        TopicConfig owner = owners.get(id);
        boolean compacted = CleanupPolicyUtils.isCompaction(topic);
        boolean isSlave = store.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE;
        if (compacted && (owner == null || owner == topic.get() || isSlave)) {
            return;
        }
        if (queue(id).hasLostQueue()) {
            queue(id).discardWithQueue();
        } else if (compacted) {
            noteOwner(id);
        }
    }

    private void sweep() {
        try {
            // Until the store has started, its queues may look empty.
            for (QueueId id : store.isShutdown() ? List.<QueueId>of() : List.copyOf(queues.keySet())) {
                discardIfDeleted(id);
                if (queue(id).hasLostQueue() && store.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE) {
                    // The topic has outlived its queue, and a later update of the topic is no deletion.
                    store.getTopicConfig(id.topic()).ifPresent(topic -> owners.remove(id, topic));
                }
            }
            directories.removeDiscardedBefore(Instant.now().minus(AgentStoreConfig.retentionOf(store)));
        } catch (IOException | RuntimeException e) {
            LOG.warn("agent: the compaction logs of deleted topics could not be removed", e);
        }
    }

    /** For a new master, when its commit log is dispatched. */
    void truncateToQueues() throws IOException {
        for (CompactedQueue queue : queues.values()) {
            queue.truncateToQueue();
        }
    }

    @Override
    public void flush(int leastPages) {
        queues.values().forEach(queue -> queue.flush(leastPages));
    }
}
