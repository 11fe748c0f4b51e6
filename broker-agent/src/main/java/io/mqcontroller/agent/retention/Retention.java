package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.services.PendingMessages;
import io.mqcontroller.agent.services.progress.Pending;
import io.mqcontroller.proto.controller.HeldFiles;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Runs the three jobs that decide when an expired file of the commit log is deleted. Two move the {@link RetentionHold}, and the third
 * frees the disk. They are separate, so that a search that is slow or fails cannot let the disk fill.
 */
public final class Retention {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Pops are searched before their file expires, so that it does not show as kept in between. */
    private static final long LOOK_AHEAD_MS = 60_000;

    private final DefaultMessageStore store;
    private final AgentStoreConfig config;
    private final Replica replica;
    private final PendingMessages pending;
    private final RetentionHold hold;
    private final UnconsumedMessages unconsumed;
    private final PoppedMessages popped;
    private final DeletionReports reports;
    private final DiskSpace disks;
    private final SpaceReclaimer reclaimer;

    private volatile Optional<Losses> losses = Optional.empty();
    private volatile Optional<HeldFiles> heldFiles = Optional.empty();
    private volatile boolean lowOnSpace;

    /** A deletion before the first search could not be counted. */
    private volatile boolean searched;

    private long searchedLogBegin;
    private long warnedHour;

    /** Describes the broker's place in its group. */
    public interface Replica {
        boolean isMaster();

        /** Whether it has its group's consumer offsets. A new slave gets expired files long before those. */
        boolean hasOffsets();

        /** Where the commit log of its master begins; empty if it follows none. Blocks. */
        OptionalLong masterLogBegin() throws IOException, InterruptedException;
    }

    /** Counts the acknowledged messages that will never be delivered. Must not block. */
    public interface Losses {
        void add(long count, String what);

        /** @param cause continues "were deleted" */
        void addUnconsumed(Map<String, Long> byConsumerGroup, String cause);
    }

    /** Keeps all files from now on, until the jobs have run. */
    public Retention(BrokerController broker, DefaultMessageStore store, PendingMessages pending, Replica replica) {
        this(broker, store, pending, replica, DiskSpace.Usage::of);
    }

    Retention(
            BrokerController broker,
            DefaultMessageStore store,
            PendingMessages pending,
            Replica replica,
            Function<String, DiskSpace.Usage> usage) {
        this.store = store;
        this.pending = pending;
        this.replica = replica;
        config = (AgentStoreConfig) store.getMessageStoreConfig();
        hold = new RetentionHold(store);
        unconsumed = new UnconsumedMessages(broker, store);
        popped = new PoppedMessages(store, pending);
        reports = new DeletionReports(replica, unconsumed);
        disks = new DiskSpace(config, usage);
        reclaimer = new SpaceReclaimer(store, hold, disks);
        config.limitExpiryBy(hold::expirableFiles);
    }

    public void reportTo(Losses counter) {
        losses = Optional.of(counter);
    }

    /** To be called when the store has started. */
    public void start(JobScope jobs) {
        findPending();
        jobs.add(JobKind.HOLD_FILES).repeat(this::findPending);
        jobs.add(JobKind.FIND_UNCONSUMED).repeatAfter(0, this::findUnconsumed);
        long periodMs = JobKind.RECLAIM_SPACE.periodMs();
        jobs.add(JobKind.RECLAIM_SPACE)
                .repeatOn(StoreInternals.cleanerThread(store), periodMs, periodMs, this::reclaimSpace);
    }

    /** Empty while no expired file is kept. Does not block. */
    public Optional<HeldFiles> heldFiles() {
        return heldFiles;
    }

    /** Whether expired files are kept on a disk that will soon have no room for them. Does not block. */
    public boolean isLowOnSpace() {
        return lowOnSpace;
    }

    /**
     * From this log position on, every replica must have the expired messages that are still needed. Replicas that run short of space
     * delete them at different times, so they count only while the master has room for them. Does not block.
     */
    public long neededFrom() {
        Pending oldest = hold.oldest();
        return replica.isMaster() && heldFiles.isPresent() && !lowOnSpace && !oldest.equals(RetentionHold.UNKNOWN)
                ? oldest.logPosition()
                : hold.firmFrom();
    }

    void findPending() {
        if (store.isShutdown()) {
            return;
        }
        long nowMs = System.currentTimeMillis();
        try {
            hold.keepPending(pending.oldest(nowMs));
        } catch (InternalError unreadablePage) {
            LOG.warn(
                    "agent: the pending messages cannot be read, so no further file expires; check the disk",
                    unreadablePage);
        }
        Optional<HeldFiles> held = hold.heldFiles(nowMs).filter(any -> searched);
        lowOnSpace = held.isPresent() && disks.isLow();
        heldFiles = held;
        held.ifPresent(files -> warnHourly(files, TimeUnit.MILLISECONDS.toHours(nowMs)));
        losses.ifPresent(counter -> counter.add(
                pending.takeDeletedTimers(), "an overdue timed message was deleted with its commit log file"));
    }

    void findUnconsumed() throws InterruptedException {
        if (store.isShutdown()) {
            return;
        }
        // Before and after, because the offsets must be complete during the whole search.
        boolean hadOffsets = replica.hasOffsets();
        Pending oldest;
        try {
            long logBegin = Math.max(0, store.getMinPhyOffset());
            reports.add(unconsumed.takeDeleted(logBegin), causeOfDeletion());
            searchedLogBegin = logBegin;
            oldest = unconsumed.search(logBegin);
        } finally {
            searched = true;
        }
        hold.keepUnconsumed(hadOffsets && replica.hasOffsets() ? withPopped(oldest) : RetentionHold.UNKNOWN);
        if (losses.isPresent()) {
            reports.report(losses.get());
        }
    }

    private Pending withPopped(Pending oldest) {
        long soonMs = System.currentTimeMillis() + LOOK_AHEAD_MS;
        return popped.oldest(
                oldest,
                position -> !config.hasWrittenRetention()
                        && hold.expiredFrom(position, soonMs).findAny().isPresent());
    }

    void reclaimSpace() {
        if (searched) {
            reclaimer.reclaim();
        }
    }

    private String causeOfDeletion() {
        if (reclaimer.deletedUntil() > searchedLogBegin) {
            return "after their retention, because the disk is short of space";
        }
        if (config.isCleanFileForciblyEnable()) {
            return config.hasWrittenRetention()
                    ? "by fileReservedTime or cleanFileForciblyEnable"
                    : "by cleanFileForciblyEnable";
        }
        return config.hasWrittenRetention() ? "by fileReservedTime" : "with their commit log files";
    }

    private void warnHourly(HeldFiles held, long hour) {
        if (hour != warnedHour) {
            warnedHour = hour;
            LOG.warn(
                    "agent: the commit log is kept beyond fileReservedTime from offset {} on, {}for {}; check that the disk has space for that",
                    hold.oldest().logPosition(),
                    held.getUntilWallMs() == 0 ? "" : "until " + Instant.ofEpochMilli(held.getUntilWallMs()) + ", ",
                    held.getCause());
        }
    }
}
