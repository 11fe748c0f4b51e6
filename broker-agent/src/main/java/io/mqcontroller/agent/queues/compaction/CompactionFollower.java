package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/**
 * Compares a slave's compaction logs with those of one master, and copies the logs that differ. It compares each log once, and again only
 * when the log disagrees with its consume queue.
 */
final class CompactionFollower {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long PERIOD_MS = JobKind.COMPARE_COMPACTED.periodMs();
    private static final long NOT_READY_MS = 20;
    private static final long MAX_RETRY_MS = 30_000;

    private final AgentCompactionStore logs;
    private final Function<QueueId, MessageSource> master;
    private final BooleanSupplier queuesAreEqual;
    private final BooleanSupplier storeIsClosed;
    /** The state in which each log was found to equal the master's. */
    private final Map<QueueId, LogState> accepted = new ConcurrentHashMap<>();

    private final Map<QueueId, String> copying = new ConcurrentHashMap<>();
    private final Job job = new Job(JobKind.COMPARE_COMPACTED);
    private long retryMs = PERIOD_MS;
    private volatile boolean compared;

    CompactionFollower(
            AgentCompactionStore logs,
            Function<QueueId, MessageSource> master,
            BooleanSupplier queuesAreEqual,
            BooleanSupplier storeIsClosed) {
        this.logs = logs;
        this.master = master;
        this.queuesAreEqual = queuesAreEqual;
        this.storeIsClosed = storeIsClosed;
    }

    /** Reads the logs as they are now, so a fault counts before the next round has found it. */
    Optional<String> problem() {
        for (QueueId id : logs.configured()) {
            LogState state;
            try {
                state = logs.queue(id).state();
            } catch (UncheckedIOException e) {
                return Optional.of("its " + e.getMessage());
            }
            String copy = copying.get(id);
            if (copy != null
                    || !compared
                    || !(state.fault() == LogState.Fault.NONE || state.equals(accepted.get(id)))) {
                return Optional.of("its compaction log of " + id + " "
                        + (copy == null ? "has not been compared with the master's yet" : copy));
            }
        }
        return Optional.empty();
    }

    /** No log is replaced after this call, unless its replacement is under way. */
    void end() {
        job.end();
    }

    private boolean isEnded() {
        return job.isEnded() || storeIsClosed.getAsBoolean();
    }

    void start() {
        job.onFailure(failure -> compared = false).start(this::roundIfReady);
    }

    private long roundIfReady() {
        if (storeIsClosed.getAsBoolean()) {
            job.end();
        }
        if (job.isEnded() || !queuesAreEqual.getAsBoolean()) {
            return NOT_READY_MS;
        }
        // A copy that fails near its end must not keep both brokers busy.
        retryMs = round() ? PERIOD_MS : Math.min(MAX_RETRY_MS, 2 * retryMs);
        return retryMs;
    }

    /** Returns false if a copy has failed. */
    private boolean round() {
        List<QueueId> ids = logs.configured();
        Set<QueueId> existing = new HashSet<>(ids);
        accepted.keySet().retainAll(existing);
        copying.keySet().retainAll(existing);
        boolean succeeded = true;
        for (QueueId id : ids) {
            try {
                follow(id);
            } catch (IOException | RuntimeException | InternalError e) {
                succeeded &= !onFailure(id, e);
            }
        }
        compared = true;
        return succeeded;
    }

    private void follow(QueueId id) throws IOException {
        CompactedQueue queue = logs.queue(id);
        LogState state = queue.state();
        LogState before = accepted.get(id);
        if (before != null && (state.fault() == LogState.Fault.NONE || state.equals(before))) {
            return;
        }
        MessageSource theirs = (from, maxMessages) -> {
            if (isEnded()) {
                throw new IOException("the master is no longer followed");
            }
            return master.apply(id).read(from, maxMessages);
        };
        accepted.remove(id);
        queue.verifyAgainst(theirs);
        state = queue.state();
        if (state.needsCopy(theirs.read(0, 1).end())) {
            copying.putIfAbsent(id, "is being replicated from the master");
            queue.copyFrom(theirs, this::isEnded);
            logs.noteOwner(id);
            state = queue.state();
            // Otherwise the next round decides.
            if (state.fault() == LogState.Fault.NONE) {
                accepted.put(id, state);
            }
        } else {
            queue.accept(state);
            accepted.put(id, state);
        }
        copying.remove(id);
    }

    /** A master that does not respond changes nothing about a log without a fault. Returns whether the log needs the master. */
    private boolean onFailure(QueueId id, Throwable cause) {
        if (isEnded() || (!copying.containsKey(id) && isFaultless(id))) {
            return false;
        }
        String text = "cannot be replicated: " + cause.getMessage();
        if (!text.equals(copying.put(id, text))) {
            LOG.warn("agent: the compaction log of " + id + " " + text, cause);
        }
        return true;
    }

    private boolean isFaultless(QueueId id) {
        try {
            return logs.queue(id).state().fault() == LogState.Fault.NONE;
        } catch (UncheckedIOException unopened) {
            return false;
        }
    }
}
