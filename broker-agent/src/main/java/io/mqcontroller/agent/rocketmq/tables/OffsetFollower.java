package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.AgentRequestAuthorization;
import io.mqcontroller.agent.rocketmq.peers.FollowerLoop;
import io.mqcontroller.agent.rocketmq.peers.Peer;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.tables.ChangesReply;
import io.mqcontroller.agent.tables.ChangesRequest;
import io.mqcontroller.agent.tables.OffsetChanges;
import io.mqcontroller.agent.tables.Revision;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Replicates one master's consumer offsets and its progress with delayed messages. A master with an agent tells
 * what has changed, twice a second. From any other master all offsets are fetched each time.
 *
 * <p>RocketMQ's own copying of offsets fails with a master of 5.5.0: its answer has one table more than the slave
 * expects, with numbers for keys, and the parser can't skip those. The class that has written the answer can read it,
 * as it reads the broker's file.
 */
final class OffsetFollower {
    private static final int ASK_PERIOD_MS = 500;
    private static final long RETRY_PERIOD_MS = 200;

    private final BrokerController broker;
    private final MasterClient master;
    private final OffsetTable offsets;
    private final OtherTables others;
    private final ProgressTables progress;
    private final FollowerLoop loop;
    private final LogBarrier barrier;
    private final SyncFailures failures;
    /** Counts the calls of {@link #fetchAllOffsetsAgain}. */
    private final AtomicLong rewinds = new AtomicLong();

    private final Throttle fetchThrottle = new Throttle(1_000);
    private final Throttle delayThrottle = new Throttle(1_000);
    private final Throttle upgradeThrottle = new Throttle(10_000);

    private long rewindsFetched;
    /** The hand-over for which the queues and the other tables are compared. */
    private long othersFor;

    private BooleanSupplier othersCompared = () -> true;
    private boolean hasAgent = true;
    private Revision known = Revision.NONE;

    /** The hand-over as of which all tables are here. */
    private long handOver;

    /** The same for offsets and progress, which wait for the log; empty: they were never here. */
    private OptionalLong offsetsAsOf = OptionalLong.empty();

    /** What was read last of the master's progress. */
    private ProgressTables.Reading lastProgress;

    /** Takes the offsets of a master without an agent; null: no new ones were read. */
    private Throttle.Task takeFetched;
    /** Which pairs of topic and group the master has, while it tells of all; null: it tells of changes. */
    private Set<String> pairs;

    private boolean caughtUp;

    /** Whether the master's last response continues the offsets that were taken, so that the master has not restarted since. */
    private boolean sameHistory = true;

    /** Whether an offset has moved back or was dropped, and the stored ones do not show that yet. */
    private boolean movedBack;
    /** Whether {@link #pairs} has all of them. */
    private boolean hasAllPairs;

    private volatile boolean complete;
    private volatile boolean answered;
    private volatile long masterLogEnd;

    /** Connects the offsets to the rest of a slave's state. No method blocks. */
    interface OtherTables {
        /** The result tells whether the rest is as new as the master's is now. */
        BooleanSupplier compareNow();

        void onVersions(String topics, String groups);

        /** The master is new, or has restarted. */
        void onNewHistory();

        /** Tells the pairs whose topic and group were not deleted while this slave was away; empty: not known yet. */
        Optional<Predicate<String>> survivingPairs();
    }

    OffsetFollower(MasterClient master, OffsetTable offsets, ProgressTables progress, OtherTables others) {
        broker = master.broker();
        this.master = master;
        this.offsets = offsets;
        this.progress = progress;
        this.others = others;
        failures = new SyncFailures(master.address(), Clock.monotonicMs());
        barrier = new LogBarrier(this::copiedEnd, ASK_PERIOD_MS);
        loop = new FollowerLoop(
                "mqagent-copy-offsets",
                "the replication of consumer offsets from " + master.address(),
                RETRY_PERIOD_MS);
    }

    void start() {
        loop.start(this::round, failure -> {
            answered = false;
            failures.onFailure(failure);
        });
    }

    /** Whether the offsets were once equal to the master's. */
    boolean complete() {
        return complete;
    }

    /** Whether the master has answered the last question. */
    boolean answered() {
        return answered;
    }

    /** As of the master's last response; 0 before the first. */
    long masterLogEnd() {
        return masterLogEnd;
    }

    /** Ends the copying: nothing is changed after the return. */
    synchronized void end() {
        loop.end();
    }

    SyncFailures failures() {
        return failures;
    }

    void fetchAllOffsetsAgain() {
        rewinds.incrementAndGet();
    }

    private synchronized void change(Throttle.Task change) throws Exception {
        if (!loop.isEnded()) {
            change.run();
        }
    }

    private long round() throws Exception {
        if (hasAgent) {
            ask();
        }
        if (!hasAgent) {
            fetch();
        }
        answered = true;
        return hasAgent ? 0 : RETRY_PERIOD_MS;
    }

    private void ask() throws Exception {
        long rewindsNow = rewinds.get();
        ChangesRequest question = new ChangesRequest(
                broker.getBrokerConfig().getBrokerClusterName(),
                broker.getBrokerConfig().getBrokerName(),
                broker.getBrokerConfig().getBrokerId(),
                rewindsNow == rewindsFetched ? known : Revision.NONE,
                handOver,
                caughtUp && pairs == null ? ASK_PERIOD_MS : 0);
        RemotingCommand response = master.call(AgentRequest.METADATA_CHANGES, question.toBytes());
        if (AgentRequestAuthorization.mayLackAgent(response.getCode())) {
            hasAgent = false;
            return;
        }
        ChangesReply reply = ChangesReply.parse(Peer.bodyOf(master.address(), response));
        caughtUp = reply.offsets().complete();
        sameHistory = reply.offsets().revision().history() == known.history();
        OptionalLong asOf = OptionalLong.of(reply.handOver());
        boolean all = !asOf.equals(offsetsAsOf);
        others.onVersions(reply.topics(), reply.groups());
        if (reply.handOver() != othersFor) {
            othersFor = reply.handOver();
            othersCompared = others.compareNow();
        }
        Throttle.Task take = () -> {
            takeOffsets(reply.offsets());
            rewindsFetched = rewindsNow;
        };
        offer(take, caughtUp ? asOf : offsetsAsOf, all, MasterProgress.in(response));
        if (pairs != null && hasAllPairs) {
            settleMissingPairs();
        }
        if (movedBack && pairs == null) {
            // Covers a tail whose checkpoints could not be read before its truncation.
            movedBack = false;
            broker.getConsumerOffsetManager().persist();
        }
        complete |= offsetsAsOf.isPresent() && pairs == null;
        // A hand-over includes the queues: a topic may have been deleted just before it.
        if (pairs == null && await(othersCompared)) {
            offsetsAsOf.ifPresent(number -> handOver = number);
        }
    }

    /** Offers the master the offsets that it lacks, and drops those that it does not take. */
    private void settleMissingPairs() throws Exception {
        Map<String, Map<Integer, Long>> missing = new HashMap<>(offsets.read());
        missing.keySet().removeAll(pairs);
        if (!missing.isEmpty()) {
            if (!await(() -> others.survivingPairs().isPresent())) {
                return;
            }
            missing.keySet().removeIf(others.survivingPairs().orElseThrow().negate());
            pairs.addAll(OffsetRestore.offer(master, missing));
        }
        movedBack |= !missing.isEmpty();
        change(() -> offsets.retain(pairs));
        pairs = null;
    }

    private boolean await(BooleanSupplier condition) throws InterruptedException {
        for (int waitedMs = 0; !condition.getAsBoolean(); waitedMs++) {
            if (loop.isEnded() || waitedMs >= ASK_PERIOD_MS) {
                return false;
            }
            Thread.sleep(1);
        }
        return true;
    }

    /** Takes these offsets, and the progress with delayed messages, when the log has got as far. */
    private void offer(
            Throttle.Task takeOffsets, OptionalLong asOf, boolean freshProgress, Optional<MasterProgress> sent)
            throws Exception {
        delayThrottle.run(
                freshProgress,
                () -> lastProgress =
                        sent.isPresent() ? progress.readFrom(sent.get()) : progress.readFrom(master.address()));
        ProgressTables.Reading read = lastProgress;
        long logEnd = sent.isPresent() ? sent.get().logEnd() : master.logEnd();
        masterLogEnd = logEnd;
        boolean taken = barrier.offer(
                logEnd,
                () -> change(() -> {
                    takeOffsets.run();
                    progress.take(read);
                    offsetsAsOf = asOf;
                    failures.onSuccess(Clock.monotonicMs() + (hasAgent ? 0 : Math.max(0, fetchThrottle.dueInMs())));
                }));
        if (taken || master.isReplicating()) {
            change(() -> progress.lookAhead(taken ? Optional.empty() : Optional.of(read)));
        }
    }

    /** Until copying has begun, or has resumed after the master's restart, the log may hold what the master does not have. */
    private long copiedEnd() {
        return (complete && sameHistory) || master.isReplicating()
                ? broker.getMessageStore().getMaxPhyOffset()
                : -1;
    }

    private void takeOffsets(OffsetChanges.Page page) {
        if (page.revision().history() != known.history()) {
            pairs = new HashSet<>();
            others.onNewHistory();
        }
        movedBack |= pairs != null && offsets.isAheadOf(page.changed());
        offsets.apply(page.changed());
        known = page.revision();
        if (pairs != null) {
            pairs.addAll(page.changed().keySet());
            hasAllPairs = page.complete();
        }
    }

    private void fetch() throws Exception {
        fetchThrottle.run(false, this::fetchOffsets);
        if (takeFetched != null) {
            offer(takeFetched, OptionalLong.of(handOver), true, Optional.empty());
            takeFetched = null;
        }
        // The master may have been upgraded.
        upgradeThrottle.run(false, () -> hasAgent = true);
        complete = offsetsAsOf.isPresent();
    }

    private void fetchOffsets() throws Exception {
        byte[] body = master.fetch(RequestCode.GET_ALL_CONSUMER_OFFSET, null);
        ConsumerOffsetManager theirs = new LmqConsumerOffsetManager();
        theirs.decode(new String(body, StandardCharsets.UTF_8));
        takeFetched = () -> {
            offsets.apply(new OffsetTable(theirs).read());
            // Such a master does not tell which resets are still pending.
            offsets.resets().retain(pair -> false);
        };
    }
}
