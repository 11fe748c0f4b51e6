package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.log.ReplicaLog;
import io.mqcontroller.agent.log.SavedRanges;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.log.comparison.decide.ComparisonPlan;
import io.mqcontroller.agent.log.comparison.decide.LogCondition;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogOrder;
import io.mqcontroller.proto.controller.LogState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Compares a slave's log with its master's, continuously, and has damaged parts repaired. While its log is damaged, a
 * slave is unfit to be master, and out of the SyncStateSet if its group can spare it. A master only takes note of damage that its
 * slaves find in its log: it is replaced, and copies the damaged parts again as a slave.
 */
public final class LogComparer implements AutoCloseable {
    private static final long MEGABYTE = 1 << 20;
    private static final long SOON_BYTES_PER_SECOND = 64 * MEGABYTE;
    private static final long LEAST_PASS_MS = 60_000;
    /** More often than a master forgets what it was told. */
    private static final long LONGEST_PAUSE_MS = JobKind.COMPARE_LOGS.periodMs();

    /** A new master first serves the sends that have waited for it. */
    private static final long AFTER_JOIN_MS = 1_000;

    private static final long TIMEOUT_MS = 10_000;
    /** How long it takes at most until a log is cut, or a file deleted, that was about to be. */
    private static final long SETTLES_WITHIN_MS = 500;

    private static final int MOST_FOUND_BY_OTHERS = 1_000;

    /**
     * The broker whose log is compared.
     *
     * @param saved exists once the store is loaded
     * @param following the role of a slave whose log shares its master's history; gives null for any other
     * @param others addresses of the group's other brokers, as far as they can be found
     */
    public record Host(
            DefaultMessageStore store,
            Supplier<SavedRanges> saved,
            Supplier<SlaveRole> following,
            Supplier<List<String>> others,
            Peers peers,
            DamageReports damageReports,
            AgentListener listener) {
        LogCopy logOf(String address) {
            return new RemoteLog(
                    new ReplicaLog(peers, GroupIdentity.of(store.getBrokerConfig()), address, TIMEOUT_MS),
                    SOON_BYTES_PER_SECOND);
        }
    }

    private final Host host;
    private final LogCopy own;
    private final LogFiles files;
    private final ComparisonCheckpoint position;
    private final ComparisonPlan plan;
    private final LogCondition condition = new LogCondition();
    private final DamageTracker damageTracker;
    private final ConcurrentLinkedQueue<ByteRange> foundByOthers = new ConcurrentLinkedQueue<>();
    private final Job job = new Job(JobKind.COMPARE_LOGS);
    private SlaveRole compared;
    private long joinedMs;
    private volatile LogOrder order = LogOrder.getDefaultInstance();
    private volatile LogComparison report;

    /** @param bytesPerSecond that are read in the background */
    public LogComparer(Host host, long bytesPerSecond) {
        this.host = host;
        own = LogCopy.own(new LogRanges(host.store()));
        files = LogFiles.of(host.store());
        position = new ComparisonCheckpoint(host.store().getMessageStoreConfig().getStorePathRootDir());
        plan = new ComparisonPlan(
                new ComparisonPlan.Pace(bytesPerSecond, SOON_BYTES_PER_SECOND, MEGABYTE, LEAST_PASS_MS),
                position.read());
        damageTracker = new DamageTracker(host, own, files, condition, plan::isJoining, this::publish);
        publish();
    }

    /** Starts the comparison. To be called when the store is loaded. */
    public void start() {
        job.onFailure(failure -> {
                    condition.comparesWithMaster(false);
                    publish();
                })
                .start(this::round);
    }

    /** The progress and results so far. Any thread. */
    public LogComparison report() {
        return report;
    }

    /** The damage in the log now; empty: none is known. Any thread. */
    public Optional<String> damage() {
        LogComparison now = report;
        return now.getState() == LogState.LOG_DAMAGED
                ? Optional.of("its log is damaged: " + now.getDamage())
                : Optional.empty();
    }

    /** Takes an order to compare now. Any thread. */
    public void order(LogOrder wanted) {
        if (wanted.getOrder() > order.getOrder()) {
            order = wanted;
            job.wake();
        }
    }

    /** Takes a report of a slave that this broker's log is damaged there. Any thread. */
    public void foundByOther(ByteRange range) {
        if (foundByOthers.size() < MOST_FOUND_BY_OTHERS) {
            foundByOthers.add(range);
            job.wake();
        }
    }

    @Override
    public void close() {
        job.end();
    }

    private long round() throws IOException, InterruptedException {
        long pauseMs = turn();
        publish();
        return Math.min(LONGEST_PAUSE_MS, pauseMs);
    }

    private void publish() {
        report = condition.report(plan, nowMs());
    }

    /** Does what is due; returns for how long there is nothing to do after it. */
    private long turn() throws IOException, InterruptedException {
        for (ByteRange range = foundByOthers.poll(); range != null; range = foundByOthers.poll()) {
            damageTracker.onFoundByOther(range);
        }
        SlaveRole role = host.following().get();
        condition.comparesWithMaster(role != null);
        if (role == null) {
            compared = null;
            damageTracker.advanceAsMaster();
            return LONGEST_PAUSE_MS;
        }
        if (!role.equals(compared)) {
            plan.onJoined(nowMs());
            damageTracker.onNewMaster();
            compared = role;
            joinedMs = nowMs();
        }
        plan.onOrder(order, nowMs());
        LogCopy master = host.logOf(role.masterAddress());
        damageTracker.advance(role, master);
        long earlyMs = joinedMs + AFTER_JOIN_MS - nowMs();
        if (earlyMs > 0) {
            return earlyMs;
        }
        Optional<ByteRange> part = plan.next(nowMs(), files.confirmedFrom(own.begin()));
        if (part.isPresent()) {
            compare(part.get(), role, master);
            plan.done(nowMs(), part.get());
            if (position.write(plan.position(), files.fileSize())) {
                damageTracker.forgetOld();
            }
        }
        return plan.dueMs() - nowMs();
    }

    private void compare(ByteRange part, SlaveRole role, LogCopy master) throws IOException, InterruptedException {
        if (news(part, master).isEmpty()) {
            return;
        }
        Wait.pause(SETTLES_WITHIN_MS);
        List<ByteRange> found = news(part, master);
        if (!found.isEmpty() && role.equals(host.following().get())) {
            found.forEach(damageTracker::suspect);
            damageTracker.advance(role, master);
        }
    }

    /** The differences in a part that were not known before. */
    private List<ByteRange> news(ByteRange part, LogCopy master) throws IOException, InterruptedException {
        return damageTracker.differences(part, master).stream()
                .filter(range -> !damageTracker.isSuspect(range))
                .toList();
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
