package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.rocketmq.replication.AgentHaClient;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.replication.EpochFile;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.common.CountDownLatch2;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyRemotingAbstract;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.ha.DefaultHAService;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.ha.io.AbstractHAReader;
import org.apache.rocketmq.store.ha.io.HAWriter;
import org.apache.rocketmq.store.plugin.AbstractPluginMessageStore;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Reaches by reflection into private parts of Apache's broker, store and ports. A part that is not as expected stops the start, with the
 * reason.
 */
public final class StoreInternals {
    private StoreInternals() {}

    /**
     * Replaces the store's replication, before the store is loaded: it makes its own in the constructor, without a
     * choice.
     */
    public static void replaceReplication(MessageStore store, ConfirmedHaService replication) {
        set(DefaultMessageStore.class, innermost(store), "haService", replication);
    }

    /** Replaces the epoch file, after the replication has made its own, and before that is used. */
    public static void replaceEpochFile(ConfirmedHaService replication, EpochFile epochs) {
        set(AutoSwitchHAService.class, replication, "epochCache", epochs);
    }

    /**
     * Replaces the list of connections, before there is one. RocketMQ walks its own without a lock while slaves come
     * and go, and then a change of the SyncStateSet, or a message's acknowledgement, fails.
     */
    public static void replaceConnections(ConfirmedHaService replication) {
        set(DefaultHAService.class, replication, "connectionList", new CopyOnWriteArrayList<HAConnection>());
    }

    /** Sets the client that copies the master's log, while there is no other. */
    public static void replaceClient(ConfirmedHaService replication, AgentHaClient client) {
        set(AutoSwitchHAService.class, replication, "haClient", client);
    }

    /** Has the client tell the master where its log ends before it waits for what the master sends. */
    public static void makeReportDue(AgentHaClient client) {
        set(AutoSwitchHAClient.class, client, "lastWriteTimestamp", 0L);
    }

    /** Shows what the client has read from its master, before it goes by it. Anew after each {@code init}. */
    public static void afterEachRead(AgentHaClient client, Consumer<ByteBuffer> look) {
        ByteBuffer read = (ByteBuffer) get(AutoSwitchHAClient.class, client, "byteBufferRead");
        ((AbstractHAReader) get(AutoSwitchHAClient.class, client, "haReader")).registerHook(bytes -> look.accept(read));
    }

    /** Leaves it to {@code gate} whether and when the client tells its master anything. Anew after each {@code init}. */
    public static void aroundEachWrite(AgentHaClient client, AgentHaClient.WriteGate gate) {
        HAWriter writer = (HAWriter) get(AutoSwitchHAClient.class, client, "haWriter");
        set(AutoSwitchHAClient.class, client, "haWriter", new HAWriter() {
            @Override
            public boolean write(SocketChannel channel, ByteBuffer frame) throws IOException {
                // The client uses its buffer again.
                ByteBuffer copy =
                        ByteBuffer.allocate(frame.remaining()).put(frame).flip();
                return gate.pass(() -> writer.write(channel, copy));
            }
        });
    }

    /** Has the client record the next epoch that it is told, even if an earlier connection told the same: the log may be another. */
    public static void forgetReceivedEpoch(AgentHaClient client) {
        set(AutoSwitchHAClient.class, client, "currentReceivedEpoch", -1);
    }

    /** Sets how a port that is not open yet speaks TLS. Up to 5.3.2 it looks up the mode when it opens. */
    static void replaceTls(RemotingServer port, TlsMode mode, SslContext tls) {
        set(NettyRemotingAbstract.class, port, "sslContext", tls);
        Object handler = get(NettyRemotingServer.class, port, "tlsModeHandler");
        if (handler != null) {
            set(handler.getClass(), handler, "tlsMode", mode);
        }
    }

    /** Ends the thread in a field, and starts another one in its place. */
    static <T> void replaceThread(Class<T> type, T owner, String field, ServiceThread replacement) {
        ((ServiceThread) get(type, owner, field)).shutdown();
        set(type, owner, field, replacement);
        replacement.start();
    }

    /** The thread that copies the master's log; nothing if there is none. */
    public static Optional<HaClientWaker> copyThread(HAClient client) {
        if (!(client instanceof AutoSwitchHAClient)) {
            return Optional.empty();
        }
        Object monitor = get(AutoSwitchHAClient.class, client, "flowMonitor");
        return Optional.of(new HaClientWaker(
                (ServiceThread) client,
                threadOf((ServiceThread) client),
                (Selector) get(AutoSwitchHAClient.class, client, "selector"),
                List.of(napOf((ServiceThread) client), napOf((ServiceThread) monitor))));
    }

    /** What builds the queues from the log; each cut makes a new one. */
    static ServiceThread dispatcher(DefaultMessageStore store) {
        return (ServiceThread) get(DefaultMessageStore.class, store, "reputMessageService");
    }

    public static void dispatchFrom(DefaultMessageStore store, long offset) {
        ServiceThread dispatcher = dispatcher(store);
        set(dispatcher.getClass(), dispatcher, "reputFromOffset", offset);
    }

    /** What is due before this time is delivered at once from now on, and not put into the wheel. */
    public static void advanceWriteTime(TimerMessageStore timer, long timeMs) {
        if ((long) get(TimerMessageStore.class, timer, "currWriteTimeMs") < timeMs) {
            set(TimerMessageStore.class, timer, "currWriteTimeMs", timeMs);
        }
    }

    /** As RocketMQ does on a slave. */
    public static void clear(PopBufferMergeService popped) {
        ((Map<?, ?>) get(PopBufferMergeService.class, popped, "buffer")).clear();
        ((Map<?, ?>) get(PopBufferMergeService.class, popped, "commitOffsets")).clear();
    }

    /** Nothing for a queue in RocksDB. */
    public static Optional<MappedFileQueue> filesOf(ConsumeQueueInterface queue) {
        return Stream.of(ConsumeQueue.class, BatchConsumeQueue.class)
                .filter(type -> type.isInstance(queue))
                .findFirst()
                .map(type -> (MappedFileQueue) get(type, queue, "mappedFileQueue"));
    }

    /** Null: it was never started. */
    static Thread threadOf(ServiceThread service) {
        return (Thread) get(ServiceThread.class, service, "thread");
    }

    private static CountDownLatch2 napOf(ServiceThread thread) {
        return (CountDownLatch2) get(ServiceThread.class, thread, "waitPoint");
    }

    public static DefaultMessageStore innermost(MessageStore store) {
        MessageStore inner = store;
        while (inner instanceof AbstractPluginMessageStore) {
            inner = (MessageStore) get(AbstractPluginMessageStore.class, inner, "next");
        }
        if (!(inner instanceof DefaultMessageStore)) {
            throw new IllegalStateException("the agent works with RocketMQ's own stores, not with "
                    + inner.getClass().getName());
        }
        return (DefaultMessageStore) inner;
    }

    private static Object get(Class<?> type, Object target, String name) {
        try {
            return field(type, name).get(target);
        } catch (ReflectiveOperationException e) {
            throw unknownRelease(type, name, e);
        }
    }

    private static void set(Class<?> type, Object target, String name, Object value) {
        try {
            field(type, name).set(target, value);
        } catch (ReflectiveOperationException e) {
            throw unknownRelease(type, name, e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException unknownRelease(Class<?> type, String name, Exception cause) {
        return new IllegalStateException(
                "this release of RocketMQ is not known to the agent (5.3 to 5.5 are): " + type.getSimpleName()
                        + " has no usable field " + name,
                cause);
    }
}
