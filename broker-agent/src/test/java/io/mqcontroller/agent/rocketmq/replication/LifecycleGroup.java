package io.mqcontroller.agent.rocketmq.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.compat.QueueStorage;
import io.mqcontroller.agent.rocketmq.queues.QueueId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.StoreType;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;

/** Operates a group of real stores as producers, operators and controllers would, and checks each replica that calls itself fit. */
final class LifecycleGroup {
    static final int QUEUES_PER_TOPIC = 2;
    private static final String FILLER = "filler";

    private final Path folder;
    private final Map<String, StoreReplica> replicas;
    private final boolean rocksDb;
    private final LifecycleModel model = new LifecycleModel();
    private final Map<String, Kind> kinds = new TreeMap<>();
    private final List<StoreReplica> slaves = new ArrayList<>();
    private StoreReplica master;
    private int epoch;
    private long nextId = 1;
    /** No message before this position is demanded of any replica. */
    private long unexpiredFrom;

    enum Kind {
        SIMPLE,
        BATCH,
        /** Each message also goes into a light message queue. */
        LIGHT,
        /** Has no configuration, as some of RocketMQ's own topics. */
        UNLISTED
    }

    LifecycleGroup(Path folder, Map<String, StoreReplica> replicas, boolean rocksDb) throws Exception {
        this.folder = folder;
        this.replicas = replicas;
        this.rocksDb = rocksDb;
        master = newReplica();
        master.lead(++epoch, Set.of(master.id()));
        create(FILLER, Kind.SIMPLE);
        send(new QueueId(FILLER, 0), 10);
    }

    StoreReplica master() {
        return master;
    }

    /** The slaves that follow the master. */
    List<StoreReplica> slaves() {
        return List.copyOf(slaves);
    }

    boolean has(String topic) {
        return kinds.containsKey(topic);
    }

    StoreReplica newReplica() throws Exception {
        long id = nextId++;
        StoreReplica replica = new StoreReplica(folder.resolve(Long.toString(id)), id, replicas).with(config -> {
            // A few entries, so that queues span files.
            config.setMappedFileSizeConsumeQueue(8 * ConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setMapperFileSizeBatchConsumeQueue(8 * BatchConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setEnableLmq(true);
            config.setEnableMultiDispatch(true);
            config.setEnableCompaction(false);
            config.setHaSendHeartbeatInterval(20);
            config.setStoreType((rocksDb ? StoreType.DEFAULT_ROCKSDB : StoreType.DEFAULT).getStoreType());
        });
        replica.restart(false);
        return replica;
    }

    void create(String topic, Kind wanted) {
        // RocksDB has no batch queues, and its first releases have no light message queues.
        Kind kind = rocksDb && wanted != Kind.UNLISTED ? Kind.SIMPLE : wanted;
        kinds.put(topic, kind);
        if (kind != Kind.UNLISTED) {
            TopicConfig config = new TopicConfig(topic, QUEUES_PER_TOPIC, QUEUES_PER_TOPIC);
            config.setAttributes(new HashMap<>(kind == Kind.BATCH ? Map.of("queue.type", "BatchCQ") : Map.of()));
            master.topics().put(topic, config);
        }
        queuesOf(topic).forEach(model::create);
    }

    /** As {@code mqadmin deleteTopic}, which reaches the master only. */
    void delete(String topic) {
        awaitDispatch(master);
        List<QueueId> queues = queuesOf(topic);
        master.topics().remove(topic);
        queues.forEach(master.committed()::remove);
        queues.forEach(queue -> master.store().findConsumeQueue(queue.topic(), queue.number()));
        master.store().deleteTopics(queues.stream().map(QueueId::topic).collect(Collectors.toSet()));
        queues.forEach(model::delete);
        kinds.remove(topic);
    }

    void recreate(String topic) {
        Kind kind = kinds.get(topic);
        delete(topic);
        create(topic, kind);
    }

    private List<QueueId> queuesOf(String topic) {
        List<QueueId> queues = new ArrayList<>();
        IntStream.range(0, QUEUES_PER_TOPIC).forEach(number -> queues.add(new QueueId(topic, number)));
        if (kinds.get(topic) == Kind.LIGHT) {
            queues.add(lightQueueOf(topic));
        }
        return queues;
    }

    private static QueueId lightQueueOf(String topic) {
        return new QueueId(MixAll.LMQ_PREFIX + topic, 0);
    }

    void send(QueueId queue, int bytes) {
        Kind kind = kinds.get(queue.topic());
        int count = kind == Kind.BATCH ? 1 + bytes % 4 : 1;
        Map<String, String> properties = new HashMap<>();
        if (count > 1) {
            properties.put(MessageConst.PROPERTY_INNER_NUM, Integer.toString(count));
        }
        if (kind == Kind.LIGHT) {
            properties.put(
                    MessageConst.PROPERTY_INNER_MULTI_DISPATCH,
                    lightQueueOf(queue.topic()).topic());
        }
        MessageExtBrokerInner message = StoreReplica.message("b".repeat(bytes), properties);
        message.setTopic(queue.topic());
        message.setQueueId(queue.number());
        message.setSysFlag(count > 1 ? MessageSysFlag.INNER_BATCH_FLAG : 0);
        PutMessageResult result = master.store().putMessage(message);
        assertEquals(PutMessageStatus.PUT_OK, result.getPutMessageStatus());
        AppendMessageResult stored = result.getAppendMessageResult();
        assertEquals(
                model.end(queue), stored.getLogicsOffset(), () -> "the offset given in " + queue + " by " + master);
        model.acknowledge(queue, count, stored.getWroteOffset());
        if (kind == Kind.LIGHT) {
            model.acknowledge(lightQueueOf(queue.topic()), 1, stored.getWroteOffset());
        }
    }

    void consume(QueueId queue) {
        master.committed().put(queue, model.end(queue));
    }

    /** Starts a new file, and lets all earlier ones expire on the master and on these slaves. */
    void expire(List<StoreReplica> alsoOn) {
        send(new QueueId(FILLER, 0), StoreReplica.FILE_BYTES / 2);
        send(new QueueId(FILLER, 0), StoreReplica.FILE_BYTES / 2);
        slaves.forEach(this::awaitLog);
        for (StoreReplica replica :
                Stream.concat(Stream.of(master), alsoOn.stream()).toList()) {
            awaitDispatch(replica);
            DefaultMessageStore store = replica.store();
            // A file that expires in practice was flushed long ago.
            await(replica + " has flushed its log", () -> store.flush() == store.getMaxPhyOffset());
            long lastFile = store.getMaxPhyOffset() - store.getMaxPhyOffset() % StoreReplica.FILE_BYTES;
            await(replica + " has deleted its old files", () -> {
                store.getCommitLog().deleteExpiredFile(0, 0, 0, true, 1);
                return store.getMinPhyOffset() == lastFile;
            });
            if (!rocksDb) {
                store.getConsumeQueueTable().values().forEach(topic -> topic.values()
                        .forEach(queue -> queue.deleteExpiredFile(lastFile)));
            }
            unexpiredFrom = lastFile;
        }
    }

    void join(StoreReplica slave) throws Exception {
        slave.follow(master, epoch);
        slaves.add(slave);
    }

    /** Stops a slave; {@link StoreReplica#restart} and {@link #join} bring it back. */
    void stop(StoreReplica slave) {
        slaves.remove(slave);
        slave.close();
    }

    /** Waits until each slave calls itself fit, and checks the consumer's view on every replica. */
    void check() {
        awaitDispatch(master);
        model.assertDeliveredBy(master, unexpiredFrom);
        for (StoreReplica slave : slaves) {
            awaitLog(slave);
            slave.topics().putAll(master.topics());
            slave.topics().keySet().retainAll(master.topics().keySet());
            BooleanSupplier compared = slave.queues().compareNow();
            StoreReplica.within("fit")
                    .pollInterval(2, TimeUnit.MILLISECONDS)
                    .untilAsserted(() -> assertTrue(
                            compared.getAsBoolean() && slave.queues().problem().isEmpty(),
                            () -> slave + " is unfit: " + slave.queues().problem()));
            slave.committed().clear();
            slave.committed().putAll(master.committed());
            model.assertDeliveredBy(slave, unexpiredFrom);
        }
    }

    void switchOver(StoreReplica next) throws Exception {
        check();
        StoreReplica old = master;
        promote(next);
        join(old);
    }

    /**
     * Kills the master as soon as the slave has its log, without a comparison in between.
     *
     * @param unreplicated a queue to which the master has written a message that reached no slave
     * @return the old master, closed
     */
    StoreReplica failOver(StoreReplica next, Optional<QueueId> unreplicated) throws Exception {
        for (StoreReplica slave : slaves) {
            awaitLog(slave);
            slave.disconnect();
        }
        StoreReplica old = master;
        unreplicated.ifPresent(queue -> {
            MessageExtBrokerInner message = StoreReplica.message("lost", Map.of());
            message.setTopic(queue.topic());
            message.setQueueId(queue.number());
            old.store().putMessage(message);
        });
        old.close();
        promote(next);
        return old;
    }

    private void promote(StoreReplica next) throws Exception {
        slaves.remove(next);
        master = next;
        master.lead(++epoch, Set.of(master.id()));
        for (StoreReplica slave : slaves) {
            slave.follow(master, epoch);
        }
    }

    private void awaitLog(StoreReplica slave) {
        await(slave + " has the log of " + master, () -> {
            slave.roles().connectNow();
            return slave.replication().getHAClient().getCurrentState() == HAConnectionState.TRANSFER
                    && slave.ranges().end() == master.ranges().end();
        });
    }

    private void awaitDispatch(StoreReplica replica) {
        DefaultMessageStore store = replica.store();
        await(
                replica + " has dispatched its log",
                () -> store.getReputFromOffset() == store.getMaxPhyOffset()
                        && (!rocksDb || new QueueStorage(store).writtenUntil() >= store.getMaxPhyOffset()));
    }

    private static void await(String what, Callable<Boolean> condition) {
        StoreReplica.within(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(2, TimeUnit.MILLISECONDS)
                .until(condition);
    }
}
