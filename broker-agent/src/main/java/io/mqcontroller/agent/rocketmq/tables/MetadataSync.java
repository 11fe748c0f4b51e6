package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.AgentRequestAuthorization;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.tables.ChangesReply;
import io.mqcontroller.agent.tables.ChangesRequest;
import io.mqcontroller.agent.tables.OffsetChanges;
import io.mqcontroller.agent.tables.Revision;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.SubscriptionGroupWrapper;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;

/**
 * Copies the tables of one master for as long as it is followed, on a thread of its own. A master with an agent tells
 * what has changed, twice a second. From any other master all offsets are fetched each time.
 *
 * <p>RocketMQ's own copying of offsets fails with a master of 5.5.0: its answer has one table more than the slave
 * expects, with numbers for keys, and the parser can't skip those. The class that has written the answer can read it,
 * as it reads the broker's file.
 */
final class MetadataSync implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final int ASK_PERIOD_MS = 500;
    private static final long RETRY_PERIOD_MS = 200;

    private final BrokerController broker;
    private final MasterClient master;
    private final OffsetTable offsets;
    private final ConfigTables config;
    private final ProgressTables progress;
    private final OptionalTables optional;
    private final LogBarrier barrier;
    private final TopicRefresh topics;
    private final SyncFailures failures;
    private final Supplier<BooleanSupplier> compareQueues;
    /** Counts the calls of {@link #fetchAllOffsetsAgain}. */
    private final AtomicLong rewinds = new AtomicLong();

    private final Throttle fetchThrottle = new Throttle(1_000);
    private final Throttle configThrottle = new Throttle(1_000);
    private final Throttle delayThrottle = new Throttle(1_000);
    private final Throttle restThrottle = new Throttle(10_000);

    private long rewindsFetched;
    /** The hand-over for which the queues are compared. */
    private long queuesAsOf;

    private BooleanSupplier queuesCompared = () -> true;
    private boolean hasAgent = true;
    private Revision known = Revision.NONE;

    /** The hand-over as of which all tables are here. */
    private long handOver;

    /** The same for offsets and progress, which wait for the log; empty: they were never here. */
    private OptionalLong offsetsAsOf = OptionalLong.empty();

    /** The same for all other tables. */
    private OptionalLong othersAsOf = OptionalLong.empty();

    /** Takes what was read last of the master's progress. */
    private Throttle.Task takeProgress;

    /** Takes the offsets of a master without an agent; null: no new ones were read. */
    private Throttle.Task takeFetched;
    /** Which pairs of topic and group the master has, while it tells of all; null: it tells of changes. */
    private Set<String> pairs;

    private boolean caughtUp;
    private String problem = "";
    private volatile boolean complete;
    private volatile boolean answered;
    private volatile boolean ended;

    MetadataSync(
            BrokerController broker,
            String address,
            OffsetTable offsets,
            DurableTopics durable,
            Supplier<BooleanSupplier> compareQueues) {
        this.broker = broker;
        this.compareQueues = compareQueues;
        master = new MasterClient(broker, address);
        this.offsets = offsets;
        failures = new SyncFailures(address);
        config = new ConfigTables(broker, durable);
        progress = new ProgressTables(broker);
        optional = new OptionalTables(broker, master, progress, this::change);
        topics = new TopicRefresh(master, this::takeTopic, durable::sync);
        barrier = new LogBarrier(master::logEnd, this::copiedEnd, ASK_PERIOD_MS);
    }

    String master() {
        return master.address();
    }

    /** Whether all tables were once equal to the master's. */
    boolean complete() {
        return complete;
    }

    /** Whether the master has answered the last question. */
    boolean answered() {
        return answered;
    }

    /** Ends the copying: nothing is changed after the return. */
    synchronized void end() {
        ended = true;
        topics.close();
    }

    /** Whether the master has metadata that would be missed here. */
    boolean isBehind() {
        return !complete || failures.isOutdated() || topics.hasMissed();
    }

    Optional<SyncFailures.Cause> failure() {
        return failures.cause();
    }

    /** See {@link TopicRefresh#refresh}. */
    boolean refreshTopics(Set<String> names, long position) {
        return topics.refresh(names, position, broker.getMessageStore().getMaxPhyOffset());
    }

    private synchronized void takeTopic(TopicConfig topic) {
        if (!ended) {
            config.takeTopic(topic);
        }
    }

    void fetchAllOffsetsAgain() {
        rewinds.incrementAndGet();
    }

    private synchronized void change(Throttle.Task change) throws Exception {
        if (!ended) {
            change.run();
        }
    }

    @Override
    public void run() {
        while (!ended) {
            try {
                if (hasAgent) {
                    ask();
                } else {
                    fetch();
                }
                answered = true;
                failures.onSuccess();
                say("");
            } catch (InterruptedException e) {
                return;
            } catch (Exception | LinkageError e) {
                answered = false;
                failures.onFailure(e, System.currentTimeMillis(), replicatedAtWallMs());
                say("the broker metadata of " + master.address() + " could not be replicated: " + e);
                rest();
            }
        }
    }

    private long replicatedAtWallMs() {
        HAClient copying = broker.getMessageStore().getHaService().getHAClient();
        return copying != null && copying.getCurrentState() == HAConnectionState.TRANSFER
                ? copying.getLastReadTimestamp()
                : 0;
    }

    /** Logs a problem once, not five times a second. */
    private void say(String now) {
        if (!ended && !now.equals(problem)) {
            problem = now;
            LOG.warn(
                    "agent: {}",
                    now.isEmpty() ? "the broker metadata of " + master.address() + " is being replicated again" : now);
        }
    }

    private void rest() {
        try {
            Thread.sleep(RETRY_PERIOD_MS);
        } catch (InterruptedException e) {
            ended = true;
        }
    }

    private void ask() throws Exception {
        long logEnd = copiedEnd();
        long rewindsNow = rewinds.get();
        ChangesRequest question = new ChangesRequest(
                broker.getBrokerConfig().getBrokerClusterName(),
                broker.getBrokerConfig().getBrokerName(),
                broker.getBrokerConfig().getBrokerId(),
                rewindsNow == rewindsFetched ? known : Revision.NONE,
                handOver,
                caughtUp ? ASK_PERIOD_MS : 0);
        RemotingCommand response = master.call(AgentRequest.METADATA_CHANGES.code(), null, question.toBytes());
        if (AgentRequestAuthorization.mayLackAgent(response.getCode())) {
            hasAgent = false;
            return;
        }
        ChangesReply reply = ChangesReply.parse(master.bodyOf(response));
        caughtUp = reply.offsets().complete();
        OptionalLong asOf = OptionalLong.of(reply.handOver());
        boolean all = !asOf.equals(othersAsOf);
        if (reply.handOver() != queuesAsOf) {
            queuesAsOf = reply.handOver();
            queuesCompared = compareQueues.get();
        }
        Throttle.Task take = () -> {
            takeOffsets(reply.offsets());
            rewindsFetched = rewindsNow;
        };
        offer(take, caughtUp ? asOf : offsetsAsOf, all);
        if (!reply.topics().equals(config.topicsVersion()) || !reply.groups().equals(config.groupsVersion())) {
            configThrottle.run(all, this::copyConfig);
        }
        if (reply.topics().equals(config.topicsVersion())) {
            topics.noteCurrent(logEnd);
        }
        restThrottle.run(all, optional::copy);
        othersAsOf = asOf;
        complete = offsetsAsOf.isPresent();
        if (awaitQueues()) {
            offsetsAsOf.ifPresent(number -> handOver = number);
        }
    }

    /** A hand-over includes the queues: a topic may have been deleted just before it. */
    private boolean awaitQueues() throws InterruptedException {
        for (int waitedMs = 0; !queuesCompared.getAsBoolean(); waitedMs++) {
            if (ended || waitedMs >= ASK_PERIOD_MS) {
                return false;
            }
            Thread.sleep(1);
        }
        return true;
    }

    /** Takes these offsets, and the progress with delayed messages, when the log has got as far. */
    private void offer(Throttle.Task takeOffsets, OptionalLong asOf, boolean freshProgress) throws Exception {
        delayThrottle.run(freshProgress, () -> takeProgress = progress.readFrom(master.address()));
        Throttle.Task takeThisProgress = takeProgress;
        barrier.offer(() -> change(() -> {
            takeOffsets.run();
            takeThisProgress.run();
            offsetsAsOf = asOf;
        }));
    }

    /** Until copying has begun, the log may hold what the master does not have. */
    private long copiedEnd() {
        HAClient copying = broker.getMessageStore().getHaService().getHAClient();
        boolean agrees = complete || (copying != null && copying.getCurrentState() == HAConnectionState.TRANSFER);
        return agrees ? broker.getMessageStore().getMaxPhyOffset() : -1;
    }

    private void takeOffsets(OffsetChanges.Page page) {
        if (page.revision().history() != known.history()) {
            pairs = new HashSet<>();
        }
        offsets.apply(page.changed());
        known = page.revision();
        if (pairs != null) {
            pairs.addAll(page.changed().keySet());
            if (page.complete()) {
                offsets.retain(pairs);
                pairs = null;
            }
        }
    }

    private void fetch() throws Exception {
        fetchThrottle.run(false, this::fetchOffsets);
        if (takeFetched != null) {
            offer(takeFetched, OptionalLong.of(handOver), true);
            takeFetched = null;
        }
        restThrottle.run(false, () -> {
            long logEnd = copiedEnd();
            copyConfig();
            topics.noteCurrent(logEnd);
            optional.copy();
            // The master may have been upgraded.
            hasAgent = true;
        });
        complete = offsetsAsOf.isPresent();
        rest();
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

    private void copyConfig() throws Exception {
        topics.runInOrder(() -> {
            TopicConfigAndMappingSerializeWrapper theirs = config.topicsOf(master.address());
            SubscriptionGroupWrapper groups = config.groupsOf(master.address());
            change(() -> {
                config.takeTopics(theirs);
                config.takeGroups(groups);
            });
        });
    }
}
