package io.mqcontroller.agent.services.progress;

import io.mqcontroller.agent.compat.ServiceInternals;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.PopAckConstants;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link ProgressSync} to the consumer offsets, which include the positions of pop revival and of the transaction check. A file
 * waits for the log as a whole. RocksDB may store each offset as it is committed, so there the commits of those two services wait.
 */
@NullMarked
public final class SyncedOffsets {
    private SyncedOffsets() {}

    public static void addTo(BrokerController broker, ProgressSync sync) {
        ConsumerOffsetManager stock = broker.getConsumerOffsetManager();
        if (stock.getClass() == ConsumerOffsetManager.class) {
            replace(broker, new OffsetFile(broker, sync));
        } else if (stock instanceof LmqConsumerOffsetManager light) {
            LightOffsetFile file = new LightOffsetFile(broker, sync);
            file.setLmqOffsetTable(light.getLmqOffsetTable());
            replace(broker, file);
        } else {
            stock.setOffsetTable(new Pairs(stock.getOffsetTable(), sync));
        }
    }

    private static void replace(BrokerController broker, ConsumerOffsetManager offsets) {
        offsets.setOffsetTable(broker.getConsumerOffsetManager().getOffsetTable());
        offsets.setDataVersion(broker.getConsumerOffsetManager().getDataVersion());
        ServiceInternals.replaceOffsets(broker, offsets);
    }

    /** Public for RocketMQ's JSON library. */
    public static final class OffsetFile extends ConsumerOffsetManager {
        private final transient ProgressSync sync;

        public OffsetFile(BrokerController broker, ProgressSync sync) {
            super(broker);
            this.sync = sync;
        }

        @Override
        public @Nullable String encode(boolean pretty) {
            return sync.beforeOffsetsPersist(this, super.encode(pretty));
        }
    }

    /** Public for RocketMQ's JSON library. */
    public static final class LightOffsetFile extends LmqConsumerOffsetManager {
        private final transient ProgressSync sync;

        LightOffsetFile(BrokerController broker, ProgressSync sync) {
            super(broker);
            this.sync = sync;
        }

        @Override
        public @Nullable String encode(boolean pretty) {
            return sync.beforeOffsetsPersist(this, super.encode(pretty));
        }
    }

    /** Holds the offsets by {@code topic@group}. RocketMQ's managers update this table before they write to RocksDB. */
    private static final class Pairs extends ConcurrentHashMap<String, ConcurrentMap<Integer, Long>> {
        private static final long serialVersionUID = 1L;

        private final transient ProgressSync sync;

        Pairs(Map<String, ConcurrentMap<Integer, Long>> loaded, ProgressSync sync) {
            this.sync = sync;
            loaded.forEach((pair, queues) -> super.put(pair, isOfService(pair) ? new Positions(queues, sync) : queues));
        }

        @Override
        public ConcurrentMap<Integer, Long> put(String pair, ConcurrentMap<Integer, Long> queues) {
            return super.put(pair, guarded(pair, queues));
        }

        /** The caller continues with its own map if the result is null, so a replacement counts as present. */
        @Override
        public ConcurrentMap<Integer, Long> putIfAbsent(String pair, ConcurrentMap<Integer, Long> queues) {
            ConcurrentMap<Integer, Long> present = super.putIfAbsent(pair, guarded(pair, queues));
            return present == null && isOfService(pair) ? getOrDefault(pair, queues) : present;
        }

        private ConcurrentMap<Integer, Long> guarded(String pair, ConcurrentMap<Integer, Long> queues) {
            if (!isOfService(pair)) {
                return queues;
            }
            Positions queueOffsets = new Positions(Map.of(), sync);
            queues.forEach(queueOffsets::put);
            return queueOffsets;
        }

        private static boolean isOfService(String pair) {
            String group = pair.substring(pair.indexOf(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR) + 1);
            return group.equals(PopAckConstants.REVIVE_GROUP)
                    || group.equals(TransactionalMessageUtil.buildConsumerGroup());
        }
    }

    /** Holds one service's positions by queue. */
    private static final class Positions extends ConcurrentHashMap<Integer, Long> {
        private static final long serialVersionUID = 1L;

        private final transient ProgressSync sync;

        Positions(Map<Integer, Long> loaded, ProgressSync sync) {
            super(loaded);
            this.sync = sync;
        }

        @Override
        public Long put(Integer queue, Long queueOffset) {
            if (queueOffset > getOrDefault(queue, -1L) && !sync.awaitLog()) {
                throw new IllegalStateException(
                        "the position cannot advance, because the commit log is not synced; check its disk");
            }
            return super.put(queue, queueOffset);
        }
    }
}
