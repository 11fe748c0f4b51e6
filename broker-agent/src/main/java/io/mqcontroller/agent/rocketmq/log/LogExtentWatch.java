package io.mqcontroller.agent.rocketmq.log;

import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.spi.LogExtent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.config.StorePathConfigHelper;

/** Keeps the {@link LogExtent} of a store up to date for heartbeats. */
public final class LogExtentWatch {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long SCAN_PERIOD_MS = 2_000;

    /** The pause after a scan of the queues is at least this many times as long as the scan. */
    private static final int REST = 50;

    private final DefaultMessageStore store;
    private final Backlog backlog;
    private final boolean tailKept;
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, BrokerAgent.daemons("mqagent-backlog"), new ThreadPoolExecutor.DiscardPolicy());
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

    /** Scans the queues for the backlog now, and again until {@link #close}. */
    public void start() {
        scanAfter(0);
    }

    public void close() {
        thread.shutdownNow();
    }

    private void scanAndRepeat() {
        long beganNanos = System.nanoTime();
        scan(System.currentTimeMillis());
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        scanAfter(Math.max(SCAN_PERIOD_MS, REST * tookMs));
    }

    private void scanAfter(long delayMs) {
        thread.schedule(AgentFailure.ifEnds(this::scanAndRepeat), delayMs, TimeUnit.MILLISECONDS);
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
