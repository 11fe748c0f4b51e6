package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.queues.QueueComparison;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueProtocol;
import io.mqcontroller.agent.queues.QueueScanner;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.queues.recover.QueueMaintenance;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Compares a slave's queues with those of one master four times a second, and has the queues that differ rebuilt. */
final class QueueFollower {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final String NOT_COMPARED = "its queues have not been compared with the master's yet";
    private static final long PERIOD_MS = JobKind.COMPARE_QUEUES.periodMs();
    /** How often a master that does not serve its queues is asked again; it may have been upgraded. */
    private static final long UNSERVED_PERIOD_MS = 5_000;

    private static final long RETRY_MS = 100;
    /** Below the time after which the master stops waiting for a silent slave. */
    private static final long MAX_RETRY_MS = SlaveLedger.QUEUES_SILENCE_MS / 2;

    private static final long NO_TARGET = -1;
    /** A scan of this much of the commit log is cheaper than reading a batch's states again with admin requests. */
    private static final long MAX_SCANNED_BYTES = 4 << 20;

    private final DefaultMessageStore store;
    private final MasterQueues master;
    private final AdminQueues admin;
    private final QueueMaintenance maintenance;
    private final QueueRepair repair;
    private final QueueScanner scanner;
    private final KnownStates known;
    private final MasterDeletions deletions;
    private final RemovalGuard guard;

    private final Job job;
    private final AtomicLong requested = new AtomicLong(1);
    /** States for which the log has not been replicated yet; null: none. A slave that always lags still reaches them. */
    private Pending pending;

    /** The end of the log that a master which does not serve its queues had at first. */
    private long catchUpTarget = NO_TARGET;

    private long comparedMark = SlaveLedger.NO_MARK;
    private long repairRetryMs = RETRY_MS;
    private volatile long completed;
    private volatile boolean served;
    private volatile int queuesToRebuild;
    private volatile String problem = NOT_COMPARED;

    /** @param request the last call of {@link #compareNow} before the states were requested */
    private record Pending(QueueProtocol.States states, RebuildPlan.Source source, long request) {}

    QueueFollower(DefaultMessageStore store, StoreQueues queues, MasterQueues master, QueueMaintenance maintenance) {
        this.store = store;
        this.master = master;
        this.maintenance = maintenance;
        admin = new AdminQueues(store, queues, master.host(), master.address());
        deletions = new MasterDeletions(queues);
        repair = new QueueRepair(store, queues, maintenance, master.host(), deletions);
        scanner = new QueueScanner(store::getConsumeQueueTable);
        known = new KnownStates(queues::view);
        guard = new RemovalGuard(store, queues, master.host(), known, deletions);
        job = new Job(JobKind.COMPARE_QUEUES, "with " + master.address());
    }

    Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    /** Starts a comparison with the master's queues as they are now. The result tells whether it has finished. */
    BooleanSupplier compareNow() {
        long request = requested.incrementAndGet();
        job.wake();
        return () -> completed >= request;
    }

    /** Whether the master serves its queues, and their states equal this slave's. */
    boolean hasEqualStates() {
        return served && problem.isEmpty();
    }

    int queuesToRebuild() {
        return queuesToRebuild;
    }

    MasterQueues master() {
        return master;
    }

    /** No rebuild begins after this call. */
    void end() {
        job.end();
    }

    void startAfter(long delayMs) {
        job.onFailure(this::onFailure).startAfter(delayMs, this::round);
    }

    /** A master that does not respond changes nothing about what is known of the queues. */
    private void onFailure(Throwable cause) {
        pending = null;
        if (problem.startsWith(NOT_COMPARED)) {
            problem = NOT_COMPARED + ": " + cause.getMessage();
        }
    }

    /** Returns the time until the next round. */
    private long round() throws Exception {
        long request = requested.get();
        maintenance.openAll();
        // Also while states are pending: the request tells the master that this slave still compares.
        Optional<QueueProtocol.States> response = requestStates(pending == null && request > completed);
        served = response.isPresent();
        if (response.isEmpty()) {
            return roundWithAdminRequests(request);
        }
        if (pending == null) {
            take(new Pending(response.get(), master, request));
        } else if (response.get().page().cursor().history() != known.cursor().history()) {
            pending = null;
        }
        return comparePending();
    }

    private long roundWithAdminRequests(long request) throws Exception {
        if (pending != null && pending.source() instanceof AdminQueues) {
            return comparePending();
        }
        pending = null;
        Optional<AdminQueues.Status> status = problem.isEmpty() ? Optional.empty() : admin.status();
        if (status.isEmpty()) {
            maintenance.finishRebuild(job::isEnded);
            maintenance.checkpoints().updateIfRebuilt();
            maintenance.adopt(List.of(), Long.MAX_VALUE, job::isEnded);
            problem = "";
            completed = request;
            return UNSERVED_PERIOD_MS;
        }
        if (catchUpTarget == NO_TARGET || catchUpTarget > status.get().logEnd()) {
            catchUpTarget = status.get().logEnd();
        }
        if (store.getMaxPhyOffset() < catchUpTarget || !awaitDispatch(store.getConfirmOffset())) {
            return RETRY_MS;
        }
        take(new Pending(admin.states(job::isEnded), admin, request));
        return comparePending();
    }

    private Optional<QueueProtocol.States> requestStates(boolean fresh) throws Exception {
        return master.states(new QueueProtocol.StatesRequest(
                master.slaveId(),
                known.cursor(),
                comparedMark,
                fresh,
                new QueueProtocol.DeletionsRequest(deletions.cursor(), guard.lackingOnMaster())));
    }

    private void take(Pending response) {
        learn(response.states());
        pending = response.states().isComplete() ? response : null;
    }

    private void learn(QueueProtocol.States states) {
        known.onMasterChanges(states.page());
        deletions.onResponse(states.deletions());
    }

    private long comparePending() throws Exception {
        if (pending == null || !awaitDispatch(pending.states().until())) {
            return 0;
        }
        Pending now = pending;
        pending = null;
        maintenance.finishRebuild(job::isEnded);
        // The master waits for a new mark: to let this slave join the SyncStateSet, or to confirm a deletion.
        boolean awaited = comparedMark != now.states().mark();
        // Only this scan finds a queue that came and went between two of the master's.
        if (awaited || now.request() > completed || scanner.isDue()) {
            scanner.scan(known::onOwnChange);
        }
        Optional<String> unrepaired = compareAndRepair(now);
        if (job.isEnded()) {
            return 0;
        }
        maintenance.adopt(deletions.takeFollowed(now.states().asOf()), deletions.completeFrom(), job::isEnded);
        if (unrepaired.isPresent()) {
            LOG.warn("agent: {}", unrepaired.get());
            problem = unrepaired.get();
            comparedMark = SlaveLedger.NO_MARK;
            return backOff();
        }
        boolean urgent = awaited || requested.get() > now.request();
        comparedMark = now.states().mark();
        Optional<String> doubt = guard.doubt();
        if (doubt.isPresent()) {
            // It has all that the master has, so it may confirm writes.
            problem = doubt.get();
            return now.source() instanceof AdminQueues ? backOff() : PERIOD_MS;
        }
        repairRetryMs = RETRY_MS;
        problem = "";
        completed = now.request();
        return urgent ? 0 : PERIOD_MS;
    }

    private long backOff() {
        repairRetryMs = Math.min(MAX_RETRY_MS, 2 * repairRetryMs);
        return repairRetryMs;
    }

    private boolean awaitDispatch(long position) throws IOException {
        return Wait.until(() -> job.isEnded() || maintenance.dispatchUntil(position, job::isEnded), PERIOD_MS)
                && !job.isEnded();
    }

    /** Returns what still differs afterwards, and why. */
    private Optional<String> compareAndRepair(Pending first) throws Exception {
        Set<QueueId> different = known.different(comparison(first)).keySet();
        List<Map<QueueId, QueueState>> batches = repair.batches(guard.replaceable(different, comparison(first)));
        guard.onCompared(different);
        Optional<String> unrepaired = Optional.empty();
        int toRebuild = batches.stream().mapToInt(Map::size).sum();
        for (int i = 0; i < batches.size() && !job.isEnded(); i++) {
            queuesToRebuild = toRebuild;
            Set<QueueId> batch = batches.get(i).keySet();
            Optional<String> left = rebuild(batch, i == 0 ? first : refreshed(first, batch));
            unrepaired = unrepaired.or(() -> left);
            toRebuild -= batch.size();
        }
        queuesToRebuild = 0;
        maintenance.checkpoints().updateIfRebuilt();
        return unrepaired;
    }

    /** A rebuild scans the commit log from the position of its states on, so with old states each batch would take longer than the last. */
    private Pending refreshed(Pending old, Set<QueueId> batch) throws Exception {
        boolean byAdmin = old.source() instanceof AdminQueues;
        if (byAdmin && store.getReputFromOffset() - old.states().asOf() < MAX_SCANNED_BYTES) {
            return old;
        }
        QueueProtocol.States states;
        do {
            states = byAdmin ? admin.states(() -> batch, job::isEnded) : requestSameHistory();
            learn(states);
        } while (!states.isComplete());
        while (!awaitDispatch(states.until())) {
            if (byAdmin || job.isEnded()) {
                throw new IOException("its commit log lags behind the master's queues");
            }
            // The master would take a silent slave for one that does not compare queues.
            requestSameHistory();
        }
        return new Pending(states, old.source(), old.request());
    }

    private QueueProtocol.States requestSameHistory() throws Exception {
        return requestStates(false)
                .filter(states ->
                        states.page().cursor().history() == known.cursor().history())
                .orElseThrow(() -> new IOException("the master has begun a new list of its queues"));
    }

    private Optional<String> rebuild(Set<QueueId> ids, Pending with) throws IOException {
        QueueComparison comparison = comparison(with);
        Map<QueueId, QueueState> batch = guard.replaceable(
                ids.stream()
                        .filter(id -> known.difference(id, comparison).isPresent())
                        .collect(Collectors.toSet()),
                comparison);
        Optional<String> cause = firstDifference(batch, with);
        if (cause.isEmpty()) {
            return cause;
        }
        problem = cause.get() + "; it is being rebuilt";
        LOG.info("agent: {}; rebuilding {} queues", cause.get(), batch.size());
        String obstacle =
                repair.rebuild(batch, with.source(), comparison, job::isEnded).orElse("the rebuild did not fix it");
        return firstDifference(batch, with).map(difference -> difference + "; " + obstacle);
    }

    private Optional<String> firstDifference(Map<QueueId, QueueState> batch, Pending with) throws IOException {
        QueueComparison comparison = comparison(with);
        return batch.keySet().stream()
                .flatMap(id -> known.difference(id, comparison).stream())
                .findFirst();
    }

    /** Made for each use, because files may expire here at any time. */
    private QueueComparison comparison(Pending with) throws IOException {
        if (with.states().asOf() < store.getMinPhyOffset()) {
            // A rebuild adds the messages behind the master's state from the commit log, and would miss some.
            throw new IOException("messages have expired here that are newer than the master's response");
        }
        return new QueueComparison(with.states().asOf(), Math.max(with.states().logBegin(), store.getMinPhyOffset()));
    }
}
