package io.mqcontroller.agent.health;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the oldest checkpoint of a pop that has not been revived. The timer puts a checkpoint into its queue when the invisible time ends,
 * so each one there is due. The position stays before acknowledgements until another checkpoint follows, so those are skipped.
 */
@NullMarked
final class RevivalWatch implements ServiceWatch {
    private static final int MAX_ENTRIES = 4_096;
    private static final long CHECKPOINT = MessageExtBrokerInner.tagsString2tagsCode(PopAckConstants.CK_TAG);

    private final BrokerController broker;
    private final DropCounter drops;
    private final List<Cursor> cursors;

    RevivalWatch(BrokerController broker, MessageStore store, DropCounter drops) {
        this.broker = broker;
        this.drops = drops;
        String topic =
                PopAckConstants.buildClusterReviveTopic(broker.getBrokerConfig().getBrokerClusterName());
        cursors = IntStream.range(0, broker.getBrokerConfig().getReviveQueueNum())
                .mapToObj(id -> new Cursor(new ServiceQueue(store, topic, id)))
                .toList();
    }

    @Override
    public void follow(long nowWallMs) {
        cursors.forEach(Cursor::reset);
    }

    @Override
    public long overdueMs(long nowWallMs) {
        return cursors.stream()
                .mapToLong(cursor -> cursor.overdueMs(nowWallMs))
                .max()
                .orElse(0);
    }

    private final class Cursor {
        private final ServiceQueue queue;
        private final Head head = new Head();

        /** No checkpoint waits before it. */
        private long next;

        Cursor(ServiceQueue queue) {
            this.queue = queue;
        }

        void reset() {
            next = 0;
            head.forget();
        }

        long overdueMs(long nowMs) {
            long logBegin = queue.store().getMinPhyOffset();
            long begin = queue.begin();
            long last = broker.getConsumerOffsetManager()
                    .queryOffset(PopAckConstants.REVIVE_GROUP, queue.topic(), queue.id());
            next = Math.max(next, last + 1);
            if (next < begin && head.isAt(next)) {
                dropCheckpoint();
            }
            next = Math.max(next, begin);
            for (long limit = next + MAX_ENTRIES; next < limit; next++) {
                Optional<CqUnit> entry = queue.entry(next);
                if (entry.isEmpty()) {
                    break;
                } else if (entry.get().getTagsCode() != CHECKPOINT) {
                    continue;
                } else if (entry.get().getPos() >= logBegin) {
                    return nowMs - head.sinceMs(next, queue.storedMs(entry.get()), nowMs);
                }
                dropCheckpoint();
            }
            return 0;
        }

        private void dropCheckpoint() {
            drops.add("the checkpoint of a pop was deleted with its commit log file, so its messages cannot return");
        }
    }
}
