package io.mqcontroller.agent.retention;

import java.util.Optional;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

/**
 * Reads a consume queue as of one beginning of the commit log. RocketMQ moves the queue's own beginning only some time after it has deleted
 * a file.
 */
record QueueEntries(ConsumeQueueInterface queue, long logBegin) {
    /** Empty if the queue does not exist. */
    static Optional<QueueEntries> of(DefaultMessageStore store, String topic, int id, long logBegin) {
        return Optional.ofNullable(store.getConsumeQueue(topic, id)).map(queue -> new QueueEntries(queue, logBegin));
    }

    long end() {
        return queue.getMaxOffsetInQueue();
    }

    /** The first offset from this one on whose message is in the log; at least {@link #end} if there is none. */
    long firstStored(long from) {
        long high = end();
        long low = from >= high ? from : Math.max(from, queue.getMinOffsetInQueue());
        // The first probe is the usual answer.
        for (long probe = low; low < high; probe = (low + high) >>> 1) {
            if (logPositionAt(probe) < logBegin) {
                low = probe + 1;
            } else {
                high = probe;
            }
        }
        return low;
    }

    /** An entry that cannot be read may point anywhere, so it counts as the log's first message. */
    long logPositionAt(long offset) {
        CqUnit entry = queue.get(offset);
        if (entry != null) {
            return entry.getPos();
        }
        return offset < queue.getMinOffsetInQueue() ? -1 : logBegin;
    }
}
