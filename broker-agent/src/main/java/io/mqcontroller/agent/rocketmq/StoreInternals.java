package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.rocketmq.log.LogEraser;
import io.netty.handler.ssl.SslContext;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.common.CountDownLatch2;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyRemotingAbstract;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.ha.DefaultHAService;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.plugin.AbstractPluginMessageStore;

/**
 * Reaches by reflection into private parts of Apache's store and ports. A part that is not as expected stops the start, with the
 * reason.
 */
final class StoreInternals {
    /** How often the thread is told where to go on: it may be at work on a message, and overwrite that. */
    private static final int SKIPS = 50;

    private StoreInternals() {}

    /**
     * Replaces the store's replication, before the store is loaded: it makes its own in the constructor, without a
     * choice.
     */
    static void replaceReplication(MessageStore store, ConfirmedHaService replication) {
        set(DefaultMessageStore.class, innermost(store), "haService", replication);
    }

    /** Replaces the epoch file, after the replication has made its own, and before that is used. */
    static void replaceEpochFile(ConfirmedHaService replication, EpochFile epochs) {
        set(AutoSwitchHAService.class, replication, "epochCache", epochs);
    }

    /**
     * Replaces the list of connections, before there is one. RocketMQ walks its own without a lock while slaves come
     * and go, and then a change of the SyncStateSet, or a message's acknowledgement, fails.
     */
    static void replaceConnections(ConfirmedHaService replication) {
        set(DefaultHAService.class, replication, "connectionList", new CopyOnWriteArrayList<HAConnection>());
    }

    /** Sets the client that copies the master's log, while there is no other. */
    static void replaceClient(ConfirmedHaService replication, FullDiskHaClient client) {
        set(AutoSwitchHAService.class, replication, "haClient", client);
    }

    /** Has the client tell the master where its log ends before it waits for what the master sends. */
    static void makeReportDue(FullDiskHaClient client) {
        set(AutoSwitchHAClient.class, client, "lastWriteTimestamp", 0L);
    }

    /**
     * The master's epochs, by the handshake that the client has just read. That is the first frame of a connection: its state, the
     * length of its body, the rest of the header, then pairs of epoch and offset.
     */
    static List<Start> epochsOfHandshake(FullDiskHaClient client) {
        ByteBuffer frame = (ByteBuffer) get(AutoSwitchHAClient.class, client, "byteBufferRead");
        ByteBuffer body = frame.slice(AutoSwitchHAConnection.HANDSHAKE_HEADER_SIZE, frame.getInt(Integer.BYTES));
        List<Start> epochs = new ArrayList<>();
        while (body.hasRemaining()) {
            epochs.add(new Start(body.getInt(), body.getLong()));
        }
        return epochs;
    }

    /** Has the client record the next epoch that it is told, even if an earlier connection told the same: the log may be another. */
    static void forgetReceivedEpoch(FullDiskHaClient client) {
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

    /** The thread that copies the master's log; nothing if there is none. */
    static Optional<HaClientWaker> copyThread(HAClient client) {
        if (!(client instanceof AutoSwitchHAClient)) {
            return Optional.empty();
        }
        Object monitor = get(AutoSwitchHAClient.class, client, "flowMonitor");
        return Optional.of(new HaClientWaker(
                (ServiceThread) client,
                (Thread) get(ServiceThread.class, client, "thread"),
                (Selector) get(AutoSwitchHAClient.class, client, "selector"),
                List.of(napOf((ServiceThread) client), napOf((ServiceThread) monitor))));
    }

    /**
     * Cuts the log and what is built from it. In 5.3.2 and 5.3.3 the thread that builds it never looks whether it shall
     * end while a part of the log is not confirmed, and would be waited for for 90 s; so it is told that it has reached
     * the end of the log.
     */
    static void truncate(DefaultMessageStore store, long end) throws Exception {
        ServiceThread dispatching = (ServiceThread) get(DefaultMessageStore.class, store, "reputMessageService");
        if (dispatching.getClass().getSimpleName().equals("ReputMessageService")) {
            Method skipTo = dispatching.getClass().getDeclaredMethod("setReputFromOffset", long.class);
            skipTo.setAccessible(true);
            long reached = store.getReputFromOffset();
            for (int i = 0; i < SKIPS && (i == 0 || store.getReputFromOffset() < store.getMaxPhyOffset()); i++) {
                skipTo.invoke(dispatching, store.getMaxPhyOffset());
                Thread.sleep(1);
            }
            dispatching.shutdown();
            skipTo.invoke(dispatching, reached);
        }
        store.truncateDirtyFiles(end);
        LogEraser.eraseBehindTheEnd(store);
    }

    private static CountDownLatch2 napOf(ServiceThread thread) {
        return (CountDownLatch2) get(ServiceThread.class, thread, "waitPoint");
    }

    static DefaultMessageStore innermost(MessageStore store) {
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
