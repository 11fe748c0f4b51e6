package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.peers.FollowerLoop;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Compares a slave's queues with those of one master four times a second, and has the queues that differ rebuilt. */
final class QueueFollower {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final String NOT_COMPARED = "its queues have not been compared with the master's yet";
    private static final long PERIOD_MS = 250;
    /** How often a master that does not serve its queues is asked again; it may have been upgraded. */
    private static final long UNSERVED_PERIOD_MS = 5_000;

    private static final long RETRY_MS = 100;
    /** Below the time after which the master stops waiting for a silent slave. */
    private static final long MAX_RETRY_MS = TimeUnit.NANOSECONDS.toMillis(SlaveComparisons.SILENCE_NANOS) / 2;

    private static final long POLL_NANOS = 1_000_000;
    private static final long NO_TARGET = -1;

    private final DefaultMessageStore store;
    private final MasterQueues master;
    private final AdminQueues admin;
    private final QueueMaintenance maintenance;
    private final QueueRepair repair;
    private final QueueScanner scanner;
    private final KnownStates known;

    private final FollowerLoop loop;
    private final AtomicLong requested = new AtomicLong(1);
    /** States for which the log has not been replicated yet; null: none. A slave that always lags still reaches them. */
    private Pending pending;

    /** The end of the log that a master which does not serve its queues had at first. */
    private long catchUpTarget = NO_TARGET;

    private long comparedMark = SlaveComparisons.NO_MARK;
    private long repairRetryMs = RETRY_MS;
    private volatile long completed;
    private volatile String problem = NOT_COMPARED;

    /** @param request the last call of {@link #compareNow} before the states were requested */
    private record Pending(QueueProtocol.States states, RebuildPlan.Source source, long request) {}

    QueueFollower(DefaultMessageStore store, StoreQueues queues, MasterQueues master, QueueMaintenance maintenance) {
        this.store = store;
        this.master = master;
        this.maintenance = maintenance;
        admin = new AdminQueues(store, queues, master.host(), master.address());
        repair = new QueueRepair(store, queues, maintenance, master.host());
        scanner = new QueueScanner(store::getConsumeQueueTable);
        known = new KnownStates(queues::view);
        loop = new FollowerLoop(
                "mqagent-compare-queues", "the comparison of queues with " + master.address(), RETRY_MS);
    }

    Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    /** Starts a comparison with the master's queues as they are now. The result tells whether it has finished. */
    BooleanSupplier compareNow() {
        long request = requested.incrementAndGet();
        loop.wake();
        return () -> completed >= request;
    }

    MasterQueues master() {
        return master;
    }

    /** No rebuild begins after this call. */
    void end() {
        loop.end();
    }

    void start() {
        loop.start(this::round, this::onFailure);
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
            maintenance.finishRebuild(loop::isEnded);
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
        take(new Pending(admin.states(loop::isEnded), admin, request));
        return comparePending();
    }

    private Optional<QueueProtocol.States> requestStates(boolean fresh) throws Exception {
        return master.states(new QueueProtocol.StatesRequest(master.slaveId(), known.cursor(), comparedMark, fresh));
    }

    private void take(Pending response) {
        known.onMasterChanges(response.states().page());
        pending = response.states().page().complete() ? response : null;
    }

    private long comparePending() throws Exception {
        if (pending == null || !awaitDispatch(pending.states().until())) {
            return 0;
        }
        Pending now = pending;
        pending = null;
        maintenance.finishRebuild(loop::isEnded);
        // The master waits for a new mark: to admit this slave to the SyncStateSet, or to confirm a deletion.
        boolean awaited = comparedMark != now.states().mark();
        // Only this scan finds a queue that came and went between two of the master's.
        if (awaited || now.request() > completed || scanner.isDue()) {
            scanner.scan(known::onOwnChange);
        }
        Optional<String> unrepaired = compareAndRepair(now);
        if (loop.isEnded()) {
            return 0;
        }
        if (unrepaired.isPresent()) {
            LOG.warn("agent: {}", unrepaired.get());
            problem = unrepaired.get();
            comparedMark = SlaveComparisons.NO_MARK;
            repairRetryMs = Math.min(MAX_RETRY_MS, 2 * repairRetryMs);
            return repairRetryMs;
        }
        boolean urgent = awaited || requested.get() > now.request();
        comparedMark = now.states().mark();
        repairRetryMs = RETRY_MS;
        problem = "";
        completed = now.request();
        return urgent ? 0 : PERIOD_MS;
    }

    private boolean awaitDispatch(long position) throws IOException {
        long beganNanos = System.nanoTime();
        while (!maintenance.dispatchUntil(position, loop::isEnded)) {
            if (loop.isEnded() || System.nanoTime() - beganNanos > TimeUnit.MILLISECONDS.toNanos(PERIOD_MS)) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Returns what still differs afterwards, and why. */
    private Optional<String> compareAndRepair(Pending with) throws Exception {
        Optional<String> unrepaired = Optional.empty();
        boolean first = true;
        for (Map<QueueId, QueueState> batch : repair.batches(known.different(comparison(with)))) {
            Optional<String> cause = firstDifference(batch, with);
            if (cause.isPresent() && !loop.isEnded()) {
                problem = cause.get() + "; it is being rebuilt";
                LOG.info("agent: {}; rebuilding {} queues", cause.get(), batch.size());
                if (!first) {
                    // The master would take a silent slave for one that does not compare queues.
                    requestStates(false);
                }
                first = false;
                String obstacle = repair.rebuild(batch, with.source(), comparison(with), loop::isEnded)
                        .orElse("the rebuild did not fix it");
                Optional<String> left = firstDifference(batch, with).map(difference -> difference + "; " + obstacle);
                unrepaired = unrepaired.or(() -> left);
            }
        }
        return unrepaired;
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
