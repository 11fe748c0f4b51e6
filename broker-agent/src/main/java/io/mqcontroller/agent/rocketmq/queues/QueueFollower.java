package io.mqcontroller.agent.rocketmq.queues;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Compares a slave's queues with those of one master twice a second, and rebuilds the queues that differ. It keeps the master's states,
 * and compares only the queues that have changed on either side.
 */
final class QueueFollower implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final String NOT_COMPARED = "its queues have not been compared with the master's yet";
    private static final long PERIOD_MS = 500;
    private static final long RETRY_MS = 100;
    private static final long MAX_RETRY_MS = 60_000;
    private static final long POLL_NANOS = 1_000_000;
    /** Bounds the time for which an election waits for a rebuild of many small queues. */
    private static final int MAX_QUEUES_PER_REBUILD = 256;

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final MasterQueues master;
    private final QueueMaintenance maintenance;
    private final QueueScanner scanner;

    private final Map<QueueId, QueueState> masterStates = new HashMap<>();
    /** The queues that are not known to equal the master's up to their ends. */
    private final Set<QueueId> open = new HashSet<>();

    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicLong requested = new AtomicLong(1);
    private QueueChanges.Cursor known = QueueChanges.Cursor.NONE;
    /** A response for which the log has not been replicated yet; null: none. A slave that always lags still reaches it. */
    private QueueProtocol.States awaited;

    private long awaitedRequest;
    private long rebuildRetryMs = RETRY_MS;
    private String failure = "";
    private volatile long completed;
    private volatile String problem = NOT_COMPARED;
    private volatile boolean ended;

    QueueFollower(DefaultMessageStore store, StoreQueues queues, MasterQueues master, QueueMaintenance maintenance) {
        this.store = store;
        this.queues = queues;
        this.master = master;
        this.maintenance = maintenance;
        scanner = new QueueScanner(store);
    }

    Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    /** Starts a comparison with the master's queues as they are now. The result tells whether it has finished. */
    BooleanSupplier compareNow() {
        long request = requested.incrementAndGet();
        wakeUps.release();
        return () -> completed >= request;
    }

    /** No rebuild begins after this call. */
    void end() {
        ended = true;
        wakeUps.release();
    }

    @Override
    public void run() {
        while (!ended) {
            long pauseMs;
            try {
                pauseMs = round();
                failure = "";
            } catch (Exception | LinkageError | InternalError e) {
                awaited = null;
                pauseMs = onFailure(e);
            }
            try {
                if (wakeUps.tryAcquire(pauseMs, TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** A master that does not respond changes nothing about what is known of the queues. */
    private long onFailure(Throwable cause) {
        if (problem.startsWith(NOT_COMPARED)) {
            problem = NOT_COMPARED + ": " + cause.getMessage();
        }
        if (!ended && !cause.toString().equals(failure)) {
            failure = cause.toString();
            LOG.warn("agent: the queues could not be compared with those of {}: {}", master.address(), failure);
        }
        return RETRY_MS;
    }

    /** Returns the time until the next round. */
    private long round() throws Exception {
        long request = requested.get();
        boolean fresh = request > completed;
        Optional<QueueProtocol.States> response = request(awaited == null && fresh);
        if (response.isEmpty()) {
            maintenance.finishRebuild(() -> ended);
            problem = "";
            completed = request;
            return PERIOD_MS;
        }
        if (awaited == null) {
            if (!take(response.get(), request)) {
                return 0;
            }
        } else if (response.get().page().cursor().history() != known.history()) {
            awaited = null;
            return 0;
        }
        if (!awaitDispatch(awaited.until())) {
            return 0;
        }
        QueueComparison comparison = new QueueComparison(awaited.asOf(), awaited.logBegin());
        awaited = null;
        boolean first = completed == 0;
        maintenance.finishRebuild(() -> ended);
        if (fresh || scanner.isDue()) {
            scanner.scan(open);
        }
        if (!compareAndRebuild(comparison)) {
            rebuildRetryMs = Math.min(MAX_RETRY_MS, 2 * rebuildRetryMs);
            return rebuildRetryMs;
        }
        rebuildRetryMs = RETRY_MS;
        problem = "";
        completed = awaitedRequest;
        // The next request tells the master that this slave may join the SyncStateSet.
        return first || requested.get() > completed ? 0 : PERIOD_MS;
    }

    private Optional<QueueProtocol.States> request(boolean fresh) throws Exception {
        maintenance.openAll();
        return master.states(new QueueProtocol.StatesRequest(master.slaveId(), known, completed > 0, fresh));
    }

    /** Returns whether all of the master's states are here now. */
    private boolean take(QueueProtocol.States response, long request) {
        QueueChanges.Page page = response.page();
        if (page.cursor().history() != known.history()) {
            open.addAll(masterStates.keySet());
            masterStates.clear();
        }
        page.states().forEach((id, state) -> masterStates.compute(id, (any, old) -> state.end() == 0 ? null : state));
        open.addAll(page.states().keySet());
        known = page.cursor();
        if (page.complete()) {
            awaited = response;
            awaitedRequest = request;
        }
        return page.complete();
    }

    private boolean awaitDispatch(long position) throws IOException {
        long beganNanos = System.nanoTime();
        while (!maintenance.dispatchUntil(position, () -> ended)) {
            if (ended || System.nanoTime() - beganNanos > TimeUnit.MILLISECONDS.toNanos(PERIOD_MS)) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Returns whether all queues equal the master's afterwards. */
    private boolean compareAndRebuild(QueueComparison withMaster) {
        List<QueueId> different = new ArrayList<>();
        for (QueueId id : List.copyOf(open)) {
            if (difference(id, withMaster).isPresent()) {
                different.add(id);
            }
        }
        String unrepaired = "";
        for (int from = 0; from < different.size() && !ended; from += MAX_QUEUES_PER_REBUILD) {
            List<QueueId> some = different.subList(from, Math.min(different.size(), from + MAX_QUEUES_PER_REBUILD));
            Optional<String> cause = firstDifference(some, withMaster);
            if (cause.isPresent()) {
                problem = cause.get() + "; it is being rebuilt";
                LOG.warn(
                        "agent: {}; rebuilding {} of {} queues that differ",
                        cause.get(),
                        some.size(),
                        different.size());
                unrepaired = rebuild(some, withMaster).orElse(unrepaired);
            }
        }
        if (!unrepaired.isEmpty()) {
            problem = unrepaired;
            LOG.warn("agent: {}", unrepaired);
        }
        return unrepaired.isEmpty() && !ended;
    }

    /** Returns what still differs afterwards, and why. */
    private Optional<String> rebuild(List<QueueId> ids, QueueComparison withMaster) {
        Map<QueueId, QueueState> states = new HashMap<>();
        String obstacle = "the rebuild did not fix it";
        for (QueueId id : ids) {
            QueueState state = masterStates.getOrDefault(id, QueueState.ABSENT);
            if (state.end() == 0 || hasType(id, state)) {
                states.put(id, state);
            } else {
                obstacle = "the topic's queue.type or the broker's storeType differs from the master's";
            }
        }
        try {
            if (!states.isEmpty()) {
                QueueComparison comparison = inCommonLog(withMaster);
                maintenance.rebuild(
                        draft -> new RebuildPlan(store, master).write(draft, states, comparison), () -> ended);
            }
        } catch (Exception e) {
            obstacle = "the rebuild failed: " + e.getMessage();
        }
        String suffix = "; " + obstacle;
        return firstDifference(ids, withMaster).map(cause -> cause + suffix);
    }

    private boolean hasType(QueueId id, QueueState state) {
        if (queues.createsBatchQueues(id.topic()) != state.batch()) {
            master.host().refreshTopic(id.topic(), Long.MAX_VALUE);
        }
        return queues.createsBatchQueues(id.topic()) == state.batch();
    }

    private Optional<String> firstDifference(List<QueueId> ids, QueueComparison withMaster) {
        return ids.stream().flatMap(id -> difference(id, withMaster).stream()).findFirst();
    }

    private Optional<String> difference(QueueId id, QueueComparison withMaster) {
        QueueState state = masterStates.getOrDefault(id, QueueState.ABSENT);
        QueueComparison.Own own = queues.view(id);
        Optional<String> difference = inCommonLog(withMaster).difference(state, own);
        if (difference.isEmpty() && own.end() == state.end()) {
            open.remove(id);
        }
        return difference.map(text -> id + " " + text);
    }

    private QueueComparison inCommonLog(QueueComparison withMaster) {
        return new QueueComparison(withMaster.asOf(), Math.max(withMaster.commonBegin(), store.getMinPhyOffset()));
    }
}
