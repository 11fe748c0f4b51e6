package io.mqcontroller.agent.compat;

import static io.mqcontroller.agent.compat.HiddenAccess.call;
import static io.mqcontroller.agent.compat.HiddenAccess.get;
import static io.mqcontroller.agent.compat.HiddenAccess.set;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.handler.ssl.SslContext;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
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
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;
import org.apache.rocketmq.store.ha.io.AbstractHAReader;
import org.apache.rocketmq.store.ha.io.HAWriteHook;
import org.apache.rocketmq.store.ha.io.HAWriter;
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

    /** Sets the client that replicates the master's log, while there is no other. */
    public static void replaceClient(AutoSwitchHAService replication, AutoSwitchHAClient client) {
        set(Hidden.CLIENT, replication, client);
    }

    /** Gives a connection that is not started yet the slave's handshake, which was read from its socket before. */
    public static void takeHandshake(
            AutoSwitchHAConnection connection, long slaveId, boolean syncFromLastFile, boolean learner) {
        set(Hidden.SLAVE_ID, connection, slaveId);
        set(Hidden.FROM_LAST_FILE, connection, syncFromLastFile);
        set(Hidden.LEARNER, connection, learner);
        set(Hidden.HAS_HANDSHAKE, connection, true);
    }

    /** Replaces what a connection that is not started yet writes with. The factory gets the buffer of headers and the old hooks. */
    @SuppressWarnings("unchecked") // The generic type of the field.
    public static void replaceWriter(
            HAConnection connection, BiFunction<ByteBuffer, List<HAWriteHook>, HAWriter> factory) {
        Object sender = get(Hidden.SENDER, connection);
        List<HAWriteHook> hooks = (List<HAWriteHook>) get(Hidden.WRITE_HOOKS, get(Hidden.SENDER_WRITER, sender));
        set(Hidden.SENDER_WRITER, sender, factory.apply((ByteBuffer) get(Hidden.SENDER_HEADER, sender), hooks));
    }

    /** Wraps what a connection that is not started yet reads and writes with. */
    public static void wrapStreams(
            HAConnection connection, UnaryOperator<AbstractHAReader> reader, UnaryOperator<HAWriter> writer) {
        Object receiver = get(Hidden.RECEIVER, connection);
        set(Hidden.RECEIVER_READER, receiver, reader.apply((AbstractHAReader) get(Hidden.RECEIVER_READER, receiver)));
        Object sender = get(Hidden.SENDER, connection);
        set(Hidden.SENDER_WRITER, sender, writer.apply((HAWriter) get(Hidden.SENDER_WRITER, sender)));
    }

    public static void wakeSender(HAConnection connection) {
        ((ServiceThread) get(Hidden.SENDER, connection)).wakeup();
    }

    /** Has the client tell the master where its log ends before it waits for what the master sends. */
    public static void makeReportDue(AutoSwitchHAClient client) {
        set(Hidden.LAST_WRITE, client, 0L);
    }

    /** Shows what the client has read, and how much is new, before it acts on it. Needed again after each {@code init}. */
    public static void afterEachRead(AutoSwitchHAClient client, ObjIntConsumer<ByteBuffer> inspect) {
        ByteBuffer read = (ByteBuffer) get(Hidden.READ_BUFFER, client);
        ((AbstractHAReader) get(Hidden.READER, client)).registerHook(bytes -> inspect.accept(read, bytes));
    }

    /** Needed again after each {@code init}, and after {@link #afterEachRead}. */
    public static void wrapReader(AutoSwitchHAClient client, UnaryOperator<AbstractHAReader> wrapper) {
        set(Hidden.READER, client, wrapper.apply((AbstractHAReader) get(Hidden.READER, client)));
    }

    /** The socket of a client that has just connected. */
    public static SocketChannel socketOf(AutoSwitchHAClient client) {
        return (SocketChannel) get(Hidden.CLIENT_SOCKET, client);
    }

    /** Wraps what the client writes to its master with. Needed again after each {@code init}. */
    public static void wrapWriter(AutoSwitchHAClient client, UnaryOperator<HAWriter> wrapper) {
        set(Hidden.WRITER, client, wrapper.apply((HAWriter) get(Hidden.WRITER, client)));
    }

    /** Has the client record the next epoch that it is told, even if an earlier connection told the same: the log may be another. */
    public static void forgetReceivedEpoch(AutoSwitchHAClient client) {
        set(Hidden.RECEIVED_EPOCH, client, -1);
    }

    static ServiceThread flowMonitorOf(AutoSwitchHAClient client) {
        return (ServiceThread) get(Hidden.FLOW_MONITOR, client);
    }

    static Selector selectorOf(AutoSwitchHAClient client) {
        return (Selector) get(Hidden.SELECTOR, client);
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
