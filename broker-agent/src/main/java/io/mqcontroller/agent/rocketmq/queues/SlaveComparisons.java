package io.mqcontroller.agent.rocketmq.queues;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Tracks how far each slave has compared its queues with this broker's. The master sends its current mark with the states, and a slave
 * reports the mark of the last states that its queues equalled. For any thread.
 */
final class SlaveComparisons {
    /** The mark that a slave reports before its first comparison, and while it cannot repair a difference. */
    static final long NO_MARK = 0;

    /** After this time without a request, a broker that does not compare queues may have taken the slave's place. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final LongSupplier nanoTime;
    private final AtomicLong mark;
    private final Map<Long, Report> reports = new ConcurrentHashMap<>();
    private final Map<Long, Link> links = new ConcurrentHashMap<>();
    private volatile long firstValid;

    /** The members that the election has kept, until their first comparison with this master. */
    private final Set<Long> expected = ConcurrentHashMap.newKeySet();

    private record Report(long mark, long atNanos) {}

    private record Link(Object connection, long sinceNanos) {}

    /** @param firstMark positive, and random: a slave may still report a mark of this broker's previous process */
    SlaveComparisons(long firstMark, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        mark = new AtomicLong(firstMark);
        firstValid = firstMark;
    }

    long mark() {
        return mark.get();
    }

    /** Returns a mark that only states read after this call carry. */
    long nextMark() {
        return mark.incrementAndGet();
    }

    /** Makes all comparisons so far count as none. */
    void invalidate() {
        firstValid = nextMark();
    }

    void expect(Set<Long> keptSlaves) {
        expected.clear();
        expected.addAll(keptSlaves);
    }

    void onReport(long slaveId, long compared) {
        Report report = new Report(compared, nanoTime.getAsLong());
        reports.put(slaveId, report);
        if (isValid(report)) {
            expected.remove(slaveId);
        }
    }

    /**
     * Whether a slave compares queues, and has not found them equal. The rebuild of a long queue keeps a slave silent, so its report holds
     * for as long as the same process replicates.
     *
     * @param connection identifies the slave's replication connection
     */
    boolean isComparing(long slaveId, Object connection) {
        Link link = links.compute(
                slaveId,
                (id, known) -> known != null && known.connection() == connection
                        ? known
                        : new Link(connection, nanoTime.getAsLong()));
        Report report = reports.get(slaveId);
        return report != null && !isValid(report) && (isRecent(report) || report.atNanos() - link.sinceNanos() >= 0);
    }

    /** Whether one of these slaves counts as equal only by a comparison from before this mark. */
    boolean anyLags(Set<Long> slaveIds, long wanted) {
        return slaveIds.stream().anyMatch(expected::contains)
                || slaveIds.stream()
                        .map(reports::get)
                        .anyMatch(report -> isRecent(report) && isValid(report) && report.mark() < wanted);
    }

    private boolean isRecent(Report report) {
        return report != null && nanoTime.getAsLong() - report.atNanos() < SILENCE_NANOS;
    }

    private boolean isValid(Report report) {
        return report.mark() >= firstValid && report.mark() <= mark.get();
    }
}
