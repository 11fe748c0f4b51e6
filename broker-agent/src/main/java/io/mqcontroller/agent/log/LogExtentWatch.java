package io.mqcontroller.agent.log;

import io.mqcontroller.agent.core.replica.LogExtent;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.config.StorePathConfigHelper;

/** Keeps the {@link LogExtent} of a store up to date for heartbeats. */
public final class LogExtentWatch {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final DefaultMessageStore store;
    private final Backlog backlog;
    private final boolean tailKept;
    private volatile long backlogOffset;
    private long durableOffset;

    /** The end of a message that was not flushed yet when it was seen. */
    private long awaitedOffset;

    /** Must be made before the store is started, which creates the marker of a running broker. */
    public LogExtentWatch(DefaultMessageStore store, Backlog.Progress progress) {
        this.store = store;
        backlog = new Backlog(store, progress);
        Path runningMarker = Path.of(
                StorePathConfigHelper.getAbortFile(store.getMessageStoreConfig().getStorePathRootDir()));
        tailKept = !Files.exists(runningMarker)
                || store.getMessageStoreConfig().getFlushDiskType() == FlushDiskType.SYNC_FLUSH;
    }

    /** Finds the backlog by this time of day. */
    public void scan(long nowWallMs) {
        try {
            backlogOffset = backlog.find(nowWallMs);
        } catch (RuntimeException | Error e) {
            // Files may be truncated or deleted meanwhile. Until the next scan the whole log counts as unconsumed.
            LOG.debug("agent: the backlog can't be determined now", e);
            backlogOffset = 0;
        }
    }

    /** The extent now. Any thread; cheap. */
    public LogExtent extent() {
        long minOffset = Math.max(0, store.getMinPhyOffset());
        // An empty log may begin anywhere, and holds no backlog that another replica could lack.
        long needed = store.getMaxPhyOffset() == 0 ? Long.MAX_VALUE : Math.max(minOffset, backlogOffset);
        return new LogExtent(minOffset, durableOffset(), needed, tailKept);
    }

    /**
     * The end of a whole message that is flushed. The flushed offset itself may lie within a message or behind the padding of a
     * file, and a restart would then find a shorter log.
     */
    private synchronized long durableOffset() {
        long flushed = Math.min(store.getFlushedWhere(), store.getMaxPhyOffset());
        long dispatched = store.getReputFromOffset();
        boolean truncated = durableOffset > flushed || awaitedOffset > dispatched;
        if (truncated) {
            durableOffset = 0;
            awaitedOffset = 0;
        }
        if (awaitedOffset <= flushed) {
            durableOffset = awaitedOffset;
            if (dispatched % store.getMessageStoreConfig().getMappedFileSizeCommitLog() != 0) {
                awaitedOffset = dispatched;
            }
        }
        return awaitedOffset <= flushed ? awaitedOffset : durableOffset;
    }
}
