package io.mqcontroller.agent.compat;

import java.nio.file.Path;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.StorePathConfigHelper;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Continues at an offset without a file, until its next message makes it an ordinary queue. */
@NullMarked
public final class QuietQueue extends ConsumeQueue {
    private volatile long begin;

    QuietQueue(DefaultMessageStore store, String topic, int number, long begin) {
        super(topic, number, queuesOf(store), store.getMessageStoreConfig().getMappedFileSizeConsumeQueue(), store);
        this.begin = begin;
    }

    static Path directoryOf(DefaultMessageStore store, String topic, int number) {
        return Path.of(queuesOf(store), topic, Integer.toString(number));
    }

    private static String queuesOf(DefaultMessageStore store) {
        return StorePathConfigHelper.getStorePathConsumeQueue(
                store.getMessageStoreConfig().getStorePathRootDir());
    }

    /** Whether this queue has an end, but no file yet. */
    public static boolean isQuiet(@Nullable ConsumeQueueInterface queue) {
        return queue instanceof QuietQueue quiet
                && quiet.begin > 0
                && StoreInternals.filesOf(queue).orElseThrow().getMappedFiles().isEmpty();
    }

    /** Also while the file is being padded: a consumer would be sent back to a lower end. */
    @Override
    public long getMaxOffsetInQueue() {
        return Math.max(begin, super.getMaxOffsetInQueue());
    }

    @Override
    public long getMinOffsetInQueue() {
        return Math.max(begin, super.getMinOffsetInQueue());
    }

    /** RocketMQ keeps the queues that it empties when a store has lost its log. */
    @Override
    public void destroy() {
        begin = 0;
        super.destroy();
    }

    /** RocketMQ would make a queue without files skip every message before this position. */
    @Override
    public void truncateDirtyLogicFiles(long position) {
        if (!isQuiet(this)) {
            super.truncateDirtyLogicFiles(position);
        }
    }
}
