package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.ConfigStorage;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.store.hook.PutMessageHook;

/** The tables beside a broker's log: a slave copies them from its master, a master sends them to its slaves. */
public final class BrokerTables {
    private static final String BEHIND = "its topic and subscription tables are behind";

    private final BrokerController broker;
    private final OffsetTable offsets;
    private final DurableTopics durableTopics;
    private final ScheduledThreadPoolExecutor answers;
    private final ChangesServer server;
    private final Supplier<BooleanSupplier> compareQueues;
    private volatile MetadataSync copy;

    /**
     * @param leads whether this broker is master
     * @param compareQueues starts a comparison of a slave's queues with the master's; its result tells whether that has finished
     */
    public BrokerTables(
            BrokerController broker,
            SyncedCopies files,
            BooleanSupplier leads,
            Supplier<BooleanSupplier> compareQueues) {
        this.compareQueues = compareQueues;
        this.broker = broker;
        answers = new ScheduledThreadPoolExecutor(1, task -> daemon(task, "mqagent-tables"));
        offsets = new OffsetTable(broker.getConsumerOffsetManager());
        durableTopics = new DurableTopics(broker.getTopicConfigManager(), files);
        server = new ChangesServer(broker, offsets, new ConfigTables(broker, durableTopics), leads, answers);
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Serves the tables to slaves at a port; they ask at the broker's ports for clients. */
    public void serveAt(RemotingServer port) {
        port.registerProcessor(AgentRequest.METADATA_CHANGES.code(), server, null);
    }

    /** Copies the tables from this master from now on, and from no other broker; null: this broker is the master. */
    public synchronized void follow(String masterAddress) {
        if (copy != null) {
            copy.end();
        }
        broker.getSlaveSynchronize().setMasterAddr(masterAddress);
        copy = masterAddress == null
                ? null
                : new MetadataSync(broker, masterAddress, offsets, durableTopics, compareQueues);
        if (copy == null) {
            offsets.resets().activate();
        } else {
            offsets.resets().hold();
            daemon(copy, "mqagent-copy-tables").start();
        }
    }

    /** Makes a slave's configuration of a topic at least as new as the message at this position. Blocks for a bounded time. */
    public void refreshTopic(String topic, long position) {
        refreshTopics(Set.of(topic), position);
    }

    private boolean refreshTopics(Set<String> topics, long position) {
        MetadataSync now = copy;
        return now != null && now.refreshTopics(topics, position);
    }

    /** Keeps a slave from confirming a message whose topic it could lose. */
    public TopicGuard topicGuard() {
        return new TopicGuard(durableTopics::isDurable, topics -> refreshTopics(topics, Long.MAX_VALUE));
    }

    /** Keeps a master from appending a message whose topic it could lose. */
    public PutMessageHook topicHook() {
        return durableTopics;
    }

    /** Sets the offsets of all groups in a queue to 0. A slave then fetches its master's again, which may be newer than the rewind. */
    public void rewindConsumers(String topic, int queue) {
        offsets.rewind(topic, queue);
        MetadataSync now = copy;
        if (now != null) {
            now.fetchAllOffsetsAgain();
        }
    }

    /** Whether the tables here were once equal to the master's, since this master is followed. */
    public boolean complete() {
        MetadataSync now = copy;
        return now == null || now.complete();
    }

    /** Why this slave's requests to its master fail, if a setting or the network is at fault. */
    public Optional<String> accessProblem() {
        return behind().flatMap(MetadataSync::failure)
                .filter(SyncFailures.Cause::needsOperator)
                .map(cause -> BEHIND + ": " + cause.text());
    }

    /** Why consumers would miss broker metadata if this slave became master. */
    public Optional<String> problem() {
        if (copy != null
                && broker.getMessageStoreConfig().isEnableLmq()
                && ConfigStorage.hidesLightOffsets(broker.getConsumerOffsetManager())) {
            return Optional.of(
                    "the consumer offsets of light message queues (enableLmq) cannot be replicated from RocksDB;"
                            + " set configManagerVersion=v1, and on RocketMQ 5.3.0 storeType=default");
        }
        return behind().map(sync -> BEHIND
                + sync.failure()
                        .map(cause -> ": " + cause.text())
                        .orElse(" those of the master, or its consumer offsets"));
    }

    private Optional<MetadataSync> behind() {
        return Optional.ofNullable(copy).filter(MetadataSync::isBehind);
    }

    /** The master that is followed; empty: this broker is the master, or follows none yet. */
    public Optional<FollowedMaster> master() {
        return Optional.ofNullable(copy).map(now -> new FollowedMaster(now.master(), now.answered()));
    }

    /** Begins a hand-over: all slaves are to have the tables as they are now. Does not wait; {@link #has} tells. */
    public void handOver() {
        server.handOver();
    }

    /**
     * Whether this slave has the tables as they were at the last {@link #handOver}; a slave without an agent like this
     * one is not waited for.
     */
    public boolean has(long brokerId) {
        return server.has(brokerId);
    }

    public synchronized void close() {
        if (copy != null) {
            copy.end();
        }
        answers.shutdownNow();
    }
}
