package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.store.CheckedBlocks;
import io.mqcontroller.shared.broker.BrokerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.StoreCheckpoint;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Cuts the power of a store: each unsynced page of its derived files has any of the contents that it had since the last sync, and the
 * commit log may lose its unsynced end. Consumers must get every message of the log, without the help of another replica.
 */
@NullMarked
@Tag("stores")
class LostPagesTest extends StoreScenario {
    /** A disk writes only a sector atomically. It tears entries in the same ways as a larger page, and more often. */
    private static final int PAGE_BYTES = 512;

    private static final List<String> TOPICS = List.of("a", "b", "c", TaggedMessages.BATCHES);

    private final TaggedMessages messages = new TaggedMessages();
    /** The derived files at the last sync, and at later moments. */
    private final List<Map<Path, byte[]>> versions = new ArrayList<>();

    /** Messages of similar sizes let the entry of a lost message point at another message. */
    private boolean similarSizes;

    /** What else precedes each power cut. */
    enum History {
        NOTHING,
        /** A topic is deleted and created again after the last sync. */
        DELETION,
        /** A queue gets no message between the last sync and the last checkpoint. */
        IDLE_QUEUE,
        /** The checkpoint of the queues does not say how far they were synced. */
        CHECKPOINT_OF_0_5_0,
        NO_CHECKPOINT;

        boolean lacksSyncedPoint() {
            return this == CHECKPOINT_OF_0_5_0 || this == NO_CHECKPOINT;
        }
    }

    static LongStream seeds() {
        long first = Long.getLong("seed", 0);
        return LongStream.range(first, first + Long.getLong("powerCuts", 2));
    }

    @ParameterizedTest(name = "-Dseed={0}")
    @MethodSource("seeds")
    void consumersGetEveryMessageOfTheLog(long seed) throws Exception {
        cutPowerRepeatedly(seed, History.values()[Math.floorMod(seed / 4, History.values().length)]);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void consumersGetEveryMessageAfterAnyHistory(History history) throws Exception {
        // This seed has filter bitmaps, and loses pages of them.
        cutPowerRepeatedly(19, history);
    }

    private void cutPowerRepeatedly(long seed, History history) throws Exception {
        Random random = new Random(seed);
        // Seeds 0 and 1, the default, cover both values of each option. Four consecutive seeds cover all combinations.
        similarSizes = seed % 4 == 1 || seed % 4 == 2;
        StoreReplica replica = new StoreReplica(folder, 1, replicas).with(config -> {
            config.setEnableConsumeQueueExt(seed % 2 == 1);
            config.setMappedFileSizeConsumeQueueExt(256 << 10);
            config.setMappedFileSizeConsumeQueue(200 * ConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setMapperFileSizeBatchConsumeQueue(200 * BatchConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setMaxIndexNum(10_000);
            config.setFlushIntervalConsumeQueue(Integer.MAX_VALUE);
            if (history.lacksSyncedPoint()) {
                // RocketMQ's limit stands for gigabytes, but these files are small. Older releases have none.
                Properties keys = new Properties();
                keys.setProperty("commitLogRecoverMaxNum", "1000");
                MixAll.properties2Object(keys, config);
            }
        });
        TaggedMessages.createTopics(replica, TOPICS);
        AgedStore aged = StoreReplica.aged(seed);
        replica.beginWith(aged);
        replica.restart(false);
        replica.lead(aged.lastEpoch() + 1, Set.of(1L));
        for (int epoch = aged.lastEpoch() + 2; epoch <= aged.lastEpoch() + 5; epoch++) {
            send(replica, random);
            syncQueues(replica.store());
            for (int i = 0; i < 6; i++) {
                if (history == History.DELETION && i == 3) {
                    delete(replica, TOPICS.get(epoch % TOPICS.size()));
                }
                send(replica, random, history == History.IDLE_QUEUE ? TOPICS.subList(1, 3) : TOPICS);
            }
            replica.queues().checkpoint();
            send(replica, random);
            cutPower(replica, random);
            if (history.lacksSyncedPoint()) {
                forgetSyncedPoint(history);
            }

            replica.restart(true);
            replica.lead(epoch, Set.of(1L));

            messages.assertConsumedFrom(replica);
            messages.assertFoundByKeyIn(replica);
        }
        send(replica, random);
        replica.restart(false);
        messages.assertConsumedFrom(replica);
    }

    private void send(StoreReplica replica, Random random) throws IOException {
        send(replica, random, TOPICS);
    }

    private void send(StoreReplica replica, Random random, List<String> topics) throws IOException {
        for (String topic : topics) {
            // With large messages, the unsynced entries reach back further than RocketMQ's recovery.
            messages.send(replica, topic, random.nextInt(40), similarSizes ? 2_000 : 1 + random.nextInt(4_000));
        }
        TaggedMessages.awaitDispatch(replica);
        versions.add(derivedFiles());
    }

    private void delete(StoreReplica replica, String topic) {
        replica.store().deleteTopics(Set.of(topic));
        messages.forget(topic);
        // New files have none of the old pages.
        versions.forEach(files -> files.keySet()
                .removeIf(file -> file.resolve("../..").normalize().endsWith(topic)));
    }

    private void forgetSyncedPoint(History history) throws IOException {
        Path file = folder.resolve("queueCheckpoint");
        if (history == History.NO_CHECKPOINT) {
            Files.delete(file);
        } else {
            byte[] blocks = Files.readAllBytes(file);
            int lastBlockBytes = CheckedBlocks.encode(1, out -> out.writeLong(0)).length;
            Files.write(file, Arrays.copyOf(blocks, blocks.length - lastBlockBytes));
        }
        // Only RocketMQ's checkpoint remains, which some releases advance without a sync.
        StoreCheckpoint stock = new StoreCheckpoint(folder.resolve("checkpoint").toString());
        stock.setLogicsMsgTimestamp(0);
        stock.shutdown();
    }

    private void syncQueues(DefaultMessageStore store) throws IOException {
        new QueueStorage(store)
                .sync(TOPICS.stream()
                        .map(topic -> store.findConsumeQueue(topic, 0))
                        .toList());
        versions.subList(0, versions.size() - 1).clear();
    }

    private void cutPower(StoreReplica replica, Random random) throws IOException {
        Map<Path, byte[]> checkpoints = read(Stream.of("queueCheckpoint", "checkpoint"));
        long syncedEnd = replica.ranges().end();
        send(replica, random);
        replica.kill();
        for (Map.Entry<Path, byte[]> file : checkpoints.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
        if (random.nextBoolean()) {
            loseLogFrom(syncedEnd);
        }
        int lostPercent = 5 + random.nextInt(50);
        for (Map.Entry<Path, byte[]> file : derivedFiles().entrySet()) {
            byte[] content = file.getValue();
            byte[] blank = new byte[content.length];
            for (int at = 0; at < content.length; at += PAGE_BYTES) {
                if (random.nextInt(100) < lostPercent) {
                    byte[] older = versions.get(random.nextInt(versions.size())).getOrDefault(file.getKey(), blank);
                    System.arraycopy(older, at, content, at, Math.min(PAGE_BYTES, content.length - at));
                }
            }
            Files.write(file.getKey(), content);
        }
    }

    private void loseLogFrom(long position) throws IOException {
        for (Map.Entry<Path, byte[]> file :
                read(BrokerState.COMMIT_LOG.paths().stream()).entrySet()) {
            long kept = position - Long.parseLong(file.getKey().toFile().getName());
            if (kept < StoreReplica.FILE_BYTES) {
                Arrays.fill(file.getValue(), (int) Math.max(0, kept), StoreReplica.FILE_BYTES, (byte) 0);
                Files.write(file.getKey(), file.getValue());
            }
        }
        messages.forgetFrom(position);
    }

    private Map<Path, byte[]> derivedFiles() throws IOException {
        return read(Stream.of(BrokerState.values())
                .filter(item -> item.kind() == BrokerState.Kind.DERIVED)
                .flatMap(item -> item.paths().stream()));
    }

    private Map<Path, byte[]> read(Stream<String> paths) throws IOException {
        Map<Path, byte[]> contents = new TreeMap<>();
        for (Path root : paths.map(folder::resolve).filter(Files::exists).toList()) {
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path file : tree.filter(Files::isRegularFile).toList()) {
                    contents.put(file, Files.readAllBytes(file));
                }
            }
        }
        return contents;
    }
}
