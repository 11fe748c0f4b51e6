package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.netty.channel.ChannelId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps consumers from skipping a new master's first messages. With asynchronous replication they may have read messages that it lacks,
 * and it gives those queue offsets to new messages.
 */
@NullMarked
public final class ConsumerRewind implements ReplicatedState {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    /** Ten route refreshes. A position that first appears later has more likely been chosen than left over. */
    private static final long WATCH_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final int MAX_TRACKED = 500_000;

    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final LongSupplier nanos;
    private final AtomicReference<@Nullable Watch> watch = new AtomicReference<>();
    private volatile boolean hasBeenSlave;

    /** The newest epoch that the log had reached before the promotion. */
    private int reachedEpoch;

    /**
     * Identifies one consumer of a queue. A group has no common position: the first member to arrive takes all queues, while their
     * former owners still have stale offsets.
     *
     * @param client empty for connections without a heartbeat, such as a proxy's
     */
    record Reader(String group, String client, String topic, int queue) {
        Reader anonymous() {
            return new Reader(group, "", topic, queue);
        }
    }

    /** Says that a client has asked this master for an offset of a queue, as it does to start or to seek. */
    record Lookup(ChannelId connection, String topic, int queue) {}

    private record Watch(
            long logEnd,
            long untilNanos,
            Map<Reader, ConsumerPosition> positions,
            Map<Reader, ChannelId> lastConnections,
            Set<Lookup> lookups) {}

    public ConsumerRewind(BrokerController broker, LongSupplier nanos) {
        this.broker = broker;
        this.nanos = nanos;
        store = StoreInternals.innermost(broker.getMessageStore());
    }

    @Override
    public void beforeLead() {
        reachedEpoch = ((AutoSwitchHAService) store.getHaService()).getLastEpoch();
    }

    @Override
    public void lead() {
        boolean newGroup = store.getStateMachineVersion() <= 1 && store.getMaxPhyOffset() == 0;
        // With all-ack, consumers read only what every in-sync slave has. A broker that has just started may have
        // been a learner, or have lost the end of its log. One that has missed a master may lack that master's end.
        boolean wasInSync = hasBeenSlave && reachedEpoch == store.getStateMachineVersion() - 1;
        if (newGroup || (wasInSync && ((AgentStoreConfig) store.getMessageStoreConfig()).wantsAllInSync())) {
            return;
        }
        watch.set(new Watch(
                store.getMaxPhyOffset(),
                nanos.getAsLong() + WATCH_NANOS,
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                ConcurrentHashMap.newKeySet()));
        broker.getConsumerOffsetManager().getOffsetTable().forEach((pair, queues) -> {
            String[] names = pair.split(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR, 2);
            if (names.length == 2) {
                queues.forEach((queue, offset) -> limitToEnd(new Reader(names[1], "", names[0], queue), offset));
            }
        });
    }

    @Override
    public void beforeFollow(SlaveRole role) {
        hasBeenSlave = true;
        watch.set(null);
    }

    /** Offsets are replicated independently of the log, and can be ahead of it. */
    private void limitToEnd(Reader reader, long offset) {
        if (offset > 0 && isOrdinary(reader)) {
            long end = endOf(reader);
            if (offset > end) {
                report(reader, offset, end);
                commit(reader, end);
            }
        }
    }

    boolean isWatching() {
        Watch now = watch.get();
        if (now != null && nanos.getAsLong() - now.untilNanos > 0) {
            watch.compareAndSet(now, null);
            return false;
        }
        return now != null;
    }

    void onLookup(Lookup lookup) {
        Watch now = watch.get();
        if (now != null && now.lookups.size() < MAX_TRACKED && exists(lookup.topic, lookup.queue)) {
            now.lookups.add(lookup);
        }
    }

    boolean hasSeen(Lookup lookup) {
        Watch now = watch.get();
        return now != null && now.lookups.contains(lookup);
    }

    /** Empty: the reader's offsets are not checked. */
    Optional<ConsumerPosition> positionOf(Reader reader, ChannelId connection) {
        Watch now = watch.get();
        if (now == null || !isOrdinary(reader)) {
            return Optional.empty();
        }
        if (now.positions.size() < MAX_TRACKED && !now.positions.containsKey(reader)) {
            // A consumer may pull before its first heartbeat names it.
            ConsumerPosition earlier = now.lastConnections.remove(reader.anonymous(), connection)
                    ? now.positions.remove(reader.anonymous())
                    : null;
            now.positions.putIfAbsent(
                    reader, earlier != null ? earlier : new ConsumerPosition(firstOffsetFrom(reader, now.logEnd)));
        }
        ConsumerPosition position = now.positions.get(reader);
        if (position != null && reader.client.isEmpty()) {
            now.lastConnections.put(reader, connection);
        }
        return Optional.ofNullable(position);
    }

    /** The offsets of static topics and light queues are not those of a queue of that name. */
    private boolean isOrdinary(Reader reader) {
        return !MixAll.isSysConsumerGroup(reader.group)
                && !MixAll.isLmq(reader.topic)
                && exists(reader.topic, reader.queue)
                && broker.getTopicQueueMappingManager().getTopicQueueMapping(reader.topic) == null;
    }

    private boolean exists(String topic, int queue) {
        TopicConfig config = broker.getTopicConfigManager().selectTopicConfig(topic);
        return config != null && queue >= 0 && queue < config.getReadQueueNums();
    }

    /** Searches the queue on demand, so that a promotion need not visit every queue. */
    private long firstOffsetFrom(Reader reader, long logOffset) {
        long low = Math.max(0, beginOf(reader));
        long high = endOf(reader);
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (store.getCommitLogOffsetInQueue(reader.topic, reader.queue, middle) < logOffset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high;
    }

    long beginOf(Reader reader) {
        return store.getMinOffsetInQueue(reader.topic, reader.queue);
    }

    long endOf(Reader reader) {
        return store.getMaxOffsetInQueue(reader.topic, reader.queue);
    }

    long committed(Reader reader) {
        return broker.getConsumerOffsetManager().queryOffset(reader.group, reader.topic, reader.queue);
    }

    void commit(Reader reader, long offset) {
        broker.getConsumerOffsetManager()
                .commitOffset("rewound after a failover", reader.group, reader.topic, reader.queue, offset);
    }

    static void report(Reader reader, long from, long to) {
        LOG.warn(
                "agent: event=consumer_rewound group={} topic={} queue={} from={} to={}",
                reader.group,
                reader.topic,
                reader.queue,
                from,
                to);
    }
}
