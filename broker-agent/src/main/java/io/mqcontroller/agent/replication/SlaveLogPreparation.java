package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.jobs.FailureLog;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.AckWatermark;
import io.mqcontroller.agent.log.LogAlignment;
import io.mqcontroller.agent.log.LogAlignment.ImpossibleException;
import io.mqcontroller.agent.log.LogAlignment.Plan;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.log.MasterLog;
import io.mqcontroller.agent.log.ReplicaLog.RefusedException;
import io.mqcontroller.agent.log.SavedRanges;
import io.mqcontroller.agent.log.TailOrigin;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.peers.ParkedRequests;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;

/**
 * Makes a slave's log agree with its master's, each time before copying begins. RocketMQ's copying thread calls it, and
 * must stop immediately: a change of the role waits for that thread. So the master is asked from another thread.
 */
public final class SlaveLogPreparation {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Longer than a master parks a request. */
    private static final long WAIT_MS = 2 * ParkedRequests.DEADLINE_MS;

    /** A broker that starts takes less between opening its port for replication and that for clients. */
    private static final long SILENCE_MS = 10_000;

    private final DefaultMessageStore store;
    private final EpochFileCache epochs;
    private final Function<String, MasterLog> masters;
    private final LogRanges log;
    private final SavedRanges saved;
    private final AckWatermark acknowledged;
    private volatile Optional<Unfitness> problem = Optional.empty();
    /** The master whose history this log was last found to share; empty: none. */
    private volatile String alignedWith = "";

    private String complaint = "";
    private FailureLog outages = newOutageLog();
    /** The last question got no answer at all. */
    private boolean unanswered;
    /** Since when the master replicates without answering. */
    private Optional<Long> silentSinceMs = Optional.empty();

    /** What was saved last and is not truncated yet: a truncation that fails is repeated, but not the copy. */
    private Optional<ByteRange> savedTail = Optional.empty();

    /** What waits for the alignment with the master at this address; at most one entry. */
    private final Map<String, Runnable> deferred = new ConcurrentHashMap<>();

    private String master;
    private MasterLog askedLog;
    private Optional<ReplicationTlsMode> masterTls = Optional.empty();
    private boolean alignedBefore;
    private FutureTask<Optional<Plan>> planning;

    /** @param masters the log of the replica with this address */
    public SlaveLogPreparation(DefaultMessageStore store, EpochFileCache epochs, Function<String, MasterLog> masters) {
        this.store = store;
        this.epochs = epochs;
        this.masters = masters;
        log = new LogRanges(store);
        saved = new SavedRanges(store);
        acknowledged = new AckWatermark(Path.of(store.getMessageStoreConfig().getStorePathRootDir()));
    }

    /** Why this log can't be made to agree with the master's; empty when it can. */
    public Optional<Unfitness> problem() {
        return problem;
    }

    /** What the present master has announced last; empty if it has not responded yet. */
    Optional<ReplicationTlsMode> masterTls() {
        return masterTls;
    }

    boolean isAlignedWith(String masterAddress) {
        return alignedWith.equals(masterAddress);
    }

    /** Describes, for people, what was cut off this log, and where it is kept; empty: nothing is kept. */
    public Optional<String> cutOff() {
        return saved.truncatedMessages();
    }

    SavedRanges saved() {
        return saved;
    }

    AckWatermark ackWatermark() {
        return acknowledged;
    }

    /** Returns whether the comparison with the master has ended; if not, call it again. Touches no file, so it may be interrupted. */
    boolean awaitPlan(String masterAddress) {
        if (planning == null || !masterAddress.equals(master)) {
            plan(masterAddress);
        }
        try {
            planning.get(WAIT_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException reportedByPrepare) {
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (InterruptedException stopped) {
            // The plan would be stale when this master is followed again.
            planning.cancel(false);
            planning = null;
            return false;
        }
    }

    /**
     * Discards a finished plan that would truncate the log while the master's replication port is unreachable. After a restart, the replica
     * would then have less than its mark, and could not replace that master.
     */
    boolean postponesTruncation(BooleanSupplier replicates) {
        try {
            if (planning.get().filter(Plan::cuts).isEmpty() || replicates.getAsBoolean()) {
                return false;
            }
        } catch (ExecutionException reportedByPrepare) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        planning = null;
        return true;
    }

    /** Whether copying may begin now. To be called after {@link #awaitPlan} has returned true. */
    boolean prepare(String masterAddress) {
        try {
            Optional<Plan> plan = planning.get();
            planning = null;
            outages.onSuccess();
            silentSinceMs = Optional.empty();
            if (plan.isEmpty() || plan.get().logEnd() != log.end()) {
                return false;
            }
            masterTls = Optional.of(askedLog.announcedTls());
            carryOut(plan.get());
            alignedBefore = true;
            onAligned(masterAddress);
            problem = Optional.empty();
            complaint = "";
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            planning = null;
            complain(e.getCause());
            return false;
        } catch (RuntimeException e) {
            complain(e);
            return false;
        }
    }

    /**
     * Whether copying has to begin by RocketMQ's own comparison of epochs: the master replicates, but has not answered
     * for long, as behind a firewall that lets only one of its ports through. A log from before there were controllers
     * can't be compared that way.
     *
     * @param replicates whether the master's port for replication is open; while a broker starts, it alone is
     */
    public boolean mustGoByEpochs(BooleanSupplier replicates) {
        if (!unanswered) {
            return false;
        }
        unanswered = false;
        if (!replicates.getAsBoolean()) {
            silentSinceMs = Optional.empty();
            return false;
        }
        long nowMs = Clock.monotonicMs();
        silentSinceMs = silentSinceMs.or(() -> Optional.of(nowMs));
        boolean silentForLong = nowMs - silentSinceMs.get() > SILENCE_MS;
        boolean byEpochs = silentForLong && !holdsOldMessages();
        if (byEpochs) {
            onAligned(master);
        }
        return byEpochs;
    }

    /** See {@link ConfirmedHaService#whenMasterIsAccepted}. */
    void whenMasterIsAccepted(String masterAddress, Runnable action) {
        deferred.clear();
        if (holdsOldMessages()) {
            deferred.put(masterAddress, action);
        } else {
            action.run();
        }
    }

    private void onAligned(String masterAddress) {
        alignedWith = masterAddress;
        Optional.ofNullable(deferred.remove(masterAddress)).ifPresent(Runnable::run);
    }

    private boolean holdsOldMessages() {
        return log.end() > 0 && LogAlignment.isOld(starts(epochs.getAllEntries()), log.begin());
    }

    private void plan(String masterAddress) {
        if (!masterAddress.equals(master)) {
            masterTls = Optional.empty();
            outages = newOutageLog();
            silentSinceMs = Optional.empty();
        }
        if (planning != null) {
            planning.cancel(true);
        }
        master = masterAddress;
        askedLog = masters.apply(masterAddress);
        LogAlignment alignment = new LogAlignment(log, starts(epochs.getAllEntries()), askedLog);
        planning = new FutureTask<>(alignment::plan);
        JobKind.ALIGN_LOG.execute(planning);
    }

    /**
     * The log is cut first: after a crash in between, epochs that begin behind its end are forgotten at the next start.
     */
    private void carryOut(Plan plan) {
        if (plan.cuts()) {
            // Only epochs say that the master had this log, and those of another group can be the same.
            boolean compared = alignedBefore && plan.sharedUntil().isPresent();
            long expiredHere = compared ? log.end() : saved.expiredUntil(Instant.now());
            long expiredUntil = expiredHere > log.begin() ? Math.min(expiredHere, plan.expiredUntil()) : 0;
            if (expiredUntil > 0) {
                LOG.warn(
                        "agent: this commit log has expired up to offset {} on the master {}; restarting replication",
                        expiredUntil,
                        master);
            }
            saveAndTruncate(plan.keep(), Math.max(plan.keep(), expiredUntil), plan.sharedUntil());
        }
        if (!plan.epochs().equals(starts(epochs.getAllEntries()))) {
            epochs.initCacheFromEntries(plan.epochs().stream()
                    .map(start -> new EpochEntry(start.epoch(), start.offset()))
                    .toList());
        }
    }

    /** Truncates the log to where it agrees with the master's. What lies behind may be the only copy, and is saved first. */
    void saveAndTruncate(long keep, OptionalLong sharedUntil) {
        saveAndTruncate(keep, keep, sharedUntil);
    }

    private void saveAndTruncate(long keep, long saveFrom, OptionalLong sharedUntil) {
        Optional<ByteRange> tail = Optional.of(new ByteRange(saveFrom, Math.max(saveFrom, log.end())));
        if (saveFrom < log.end() && !tail.equals(savedTail)) {
            try {
                LOG.warn(
                        "agent: the log agrees with that of the master {} up to {} and ends there now; the rest, up to"
                                + " {}, is kept in {}",
                        master,
                        keep,
                        log.end(),
                        saved.saveTail(saveFrom, originOf(saveFrom, sharedUntil), Instant.now()));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "the end of its commit log, from offset " + keep
                                + " on, must be truncated, and cannot be saved first: " + e,
                        e);
            }
            savedTail = tail;
        }
        StoreTruncation.cut(store, keep);
        acknowledged.onTruncation(keep);
        savedTail = Optional.empty();
    }

    /** More is truncated than is lost if the shared part has expired on the master. */
    private TailOrigin originOf(long keep, OptionalLong sharedUntil) {
        long from = Math.max(Math.max(keep, log.begin()), sharedUntil.orElse(0));
        long acknowledgedUntil = sharedUntil.isPresent() ? acknowledged.offset() : TailOrigin.UNKNOWN;
        return new TailOrigin(from, log.end(), epochAt(from), epochAt(log.end() - 1), acknowledgedUntil);
    }

    private int epochAt(long offset) {
        return EpochHistory.at(starts(epochs.getAllEntries()), offset)
                .map(EpochHistory.Start::epoch)
                .orElse(0);
    }

    private static FailureLog newOutageLog() {
        return new FailureLog("the alignment of the commit log", new BrokerLog());
    }

    private void complain(Throwable cause) {
        String why = cause instanceof ImpossibleException
                        || cause instanceof IOException
                        || cause instanceof UncheckedIOException
                ? cause.getMessage()
                : cause.toString();
        if (cause instanceof ImpossibleException) {
            alignedWith = "";
        }
        // While no master answers there is no log to agree with, and this replica may be elected.
        unanswered = cause instanceof IOException && !(cause instanceof RefusedException);
        Unfitness.Code code =
                cause instanceof ImpossibleException impossible ? impossible.code() : Unfitness.Code.LOG_NOT_REPLICATED;
        problem = unanswered ? Optional.empty() : code.because(why);
        if (unanswered) {
            outages.onFailure(cause, Clock.monotonicMs());
        } else if (!why.equals(complaint)) {
            complaint = why;
            LOG.warn(
                    "agent: the commit log can't be made to agree with that of the master " + master + ": " + why,
                    cause);
        }
    }

    private static List<EpochHistory.Start> starts(List<EpochEntry> entries) {
        return entries.stream()
                .map(entry -> new EpochHistory.Start(entry.getEpoch(), entry.getStartOffset()))
                .toList();
    }
}
