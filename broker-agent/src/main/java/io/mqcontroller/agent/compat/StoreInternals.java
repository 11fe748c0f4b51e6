package io.mqcontroller.agent.compat;

import static io.mqcontroller.agent.compat.HiddenAccess.call;
import static io.mqcontroller.agent.compat.HiddenAccess.get;
import static io.mqcontroller.agent.compat.HiddenAccess.set;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.FlushManager;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;
import org.apache.rocketmq.store.index.IndexService;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.RocksDBConsumeQueueStore;
import org.apache.rocketmq.store.rocksdb.ConsumeQueueRocksDBStorage;

/** Gives typed access to the hidden members of RocketMQ's broker, store and ports. Needed in all releases unless stated. */
public final class StoreInternals {
    private StoreInternals() {}

    /** Replaces the store's replication before the store is loaded. In controller mode RocketMQ offers no choice of it. */
    public static void replaceReplication(DefaultMessageStore store, AutoSwitchHAService replication) {
        set(Hidden.HA_SERVICE_OF_STORE, store, replication);
    }

    /** The single thread on which RocketMQ deletes files of the commit log. */
    public static ExecutorService cleanerThread(DefaultMessageStore store) {
        return (ExecutorService) get(Hidden.CLEANER_THREAD, store);
    }

    /** The index of messages by key. The store's own query cannot cope with the entries of truncated messages. */
    public static IndexService index(DefaultMessageStore store) {
        return (IndexService) get(Hidden.INDEX, store);
    }

    /** Replaces the epoch file, after the replication has made its own, and before that is used. */
    public static void replaceEpochFile(AutoSwitchHAService replication, EpochFileCache epochs) {
        set(Hidden.EPOCH_FILE, replication, epochs);
    }

    /**
     * Replaces the list of connections, before there is one. RocketMQ walks its own without a lock while slaves come
     * and go, and then a change of the SyncStateSet, or a message's acknowledgement, fails.
     */
    public static void replaceConnections(AutoSwitchHAService replication) {
        set(Hidden.CONNECTIONS, replication, new CopyOnWriteArrayList<HAConnection>());
    }

    /** Replaces what syncs the commit log, before the store is started. */
    public static void replaceFlusher(DefaultMessageStore store, FlushManager flusher) {
        set(Hidden.FLUSHER, store.getCommitLog(), flusher);
    }

    /** Sets how a port that is not open yet speaks TLS. Up to 5.3.2 it looks up the mode when it opens. */
    static void replaceTls(RemotingServer port, TlsMode mode, SslContext tls) {
        set(Hidden.TLS_CONTEXT, port, tls);
        Object handler = get(Hidden.TLS_DETECTOR, port);
        if (handler != null) {
            set(Hidden.TLS_MODE, handler, mode);
        }
    }

    /** Ends the thread in a field, and starts another one in its place. */
    static void replaceThread(Hidden field, Object owner, ServiceThread replacement) {
        ((ServiceThread) get(field, owner)).shutdown();
        set(field, owner, replacement);
        replacement.start();
    }

    /** The thread that builds the queues from the log; each truncation makes a new one. */
    static ServiceThread dispatcher(DefaultMessageStore store) {
        return (ServiceThread) get(Hidden.DISPATCHER, store);
    }

    public static void dispatchFrom(DefaultMessageStore store, long offset) {
        set(Hidden.DISPATCH_OFFSET, dispatcher(store), offset);
    }

    /** Null: it was never started. */
    static Thread threadOf(ServiceThread service) {
        return (Thread) get(Hidden.THREAD, service);
    }

    /** Lets a service whose thread has ended continue on this new one. */
    static void runOn(ServiceThread service, Thread thread) {
        ((AtomicBoolean) get(Hidden.THREAD_STARTED, service)).set(true);
        set(Hidden.THREAD_STOPPED, service, false);
        set(Hidden.THREAD, service, thread);
        thread.start();
    }

    static ConsumeQueueRocksDBStorage databaseOf(RocksDBConsumeQueueStore queues) {
        return (ConsumeQueueRocksDBStorage) get(Hidden.QUEUE_DATABASE, queues);
    }

    static boolean isWriting(RocksDBConsumeQueueStore queues) {
        return !((Map<?, ?>) get(Hidden.QUEUE_ENDS_IN_WRITING, queues)).isEmpty();
    }

    /** The offsets that an operator has reset and no consumer has fetched yet, by {@code topic@group} and queue. */
    @SuppressWarnings("unchecked") // The generic type of the field.
    public static Map<String, Map<Integer, Long>> pendingResets(ConsumerOffsetManager offsets) {
        return (Map<String, Map<Integer, Long>>) get(Hidden.PENDING_RESETS, offsets);
    }

    /** Deletes the offsets from RocksDB too. The method is protected before 5.4.0. */
    public static void removeOffsets(ConsumerOffsetManager offsets, String topicAtGroup) {
        call(Hidden.REMOVE_OFFSETS, offsets, topicAtGroup);
    }

    /** The method is protected up to 5.3.2. */
    public static void putTopic(TopicConfigManager topics, TopicConfig topic) {
        call(Hidden.PUT_TOPIC, topics, topic);
    }

    /** The method is protected up to 5.3.2. */
    public static void putGroup(SubscriptionGroupManager groups, SubscriptionGroupConfig group) {
        call(Hidden.PUT_GROUP, groups, group);
    }

    /** The paths of the commit log's files that RocketMQ has created in advance, or is about to create. */
    @SuppressWarnings("unchecked") // The generic type of the field.
    public static List<String> preallocatedFiles(DefaultMessageStore store) {
        return List.copyOf(
                ((Map<String, ?>) get(Hidden.PREALLOCATED_FILES, store.getAllocateMappedFileService())).keySet());
    }

    /** Whether RocketMQ's last attempt to create a file of the commit log has failed. It tries again every millisecond. */
    public static boolean failsToCreateLogFile(DefaultMessageStore store) {
        return (Boolean) get(Hidden.ALLOCATION_FAILS, store.getAllocateMappedFileService());
    }

    /** Empty for a queue in RocksDB. */
    public static Optional<MappedFileQueue> filesOf(ConsumeQueueInterface queue) {
        if (queue instanceof BatchConsumeQueue batches) {
            return Optional.of(batches.getMappedFileQueue());
        }
        return queue instanceof ConsumeQueue
                ? Optional.of((MappedFileQueue) get(Hidden.QUEUE_FILES, queue))
                : Optional.empty();
    }

    /** The store below all plug-ins, such as tiered storage. */
    public static DefaultMessageStore innermost(MessageStore store) {
        return (DefaultMessageStore) store.getCommitLog().getMessageStore();
    }
}
