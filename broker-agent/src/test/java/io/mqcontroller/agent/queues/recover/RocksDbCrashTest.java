package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.replication.StoreDamage;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.replication.StoreTruncation;
import io.mqcontroller.shared.broker.BrokerState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashes a store whose queues are in RocksDB. RocketMQ writes them without a write-ahead log, so they return to their last flush. */
@NullMarked
@Tag("stores")
@Execution(ExecutionMode.SAME_THREAD)
class RocksDbCrashTest extends StoreScenario {
    private static final int LARGE = StoreReplica.FILE_BYTES / 4;

    private final TaggedMessages messages = new TaggedMessages();
    private StoreReplica replica;
    private int epoch;

    @BeforeEach
    void open() throws Exception {
        replica = replicaWithId(1);
        TaggedMessages.createTopics(replica, List.of("t", "quiet"));
        restart();
        send("quiet", 3, 1);
        send("t", 10, LARGE);
    }

    @Test
    void theLastFlushMayBeOlderThanTheFilesThatRocketMqRecovers() throws Exception {
        restart();
        send("t", 60, LARGE);

        crash();

        assertAllConsumed();
    }

    @Test
    void truncatedEntriesDoNotReturn() throws Exception {
        long end = replica.ranges().end();
        send("t", 12, LARGE);
        restart();
        StoreTruncation.cut(replica.store(), end);
        replica.store().recoverTopicQueueTable();
        messages.forgetFrom(end);
        send("t", 30, LARGE / 2);

        crash();

        assertAllConsumed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", "quiet"})
    void theEntriesOfLostMessagesDoNotReturn(String topic) throws Exception {
        long end = replica.ranges().end();
        send(topic, 12, LARGE);
        replica.lose(end, replica.ranges().end());
        messages.forgetFrom(end);
        replica.lead(++epoch, Set.of(1L));
        assertAllConsumed();
        send(topic, 30, LARGE / 2);

        crash();

        assertAllConsumed();
    }

    @Test
    void aSlaveDurablyRebuildsAQueueWithAWrongEntry() throws Exception {
        replica.close();
        StoreReplica master = replicaWithId(2);
        master.copyOf(replica);
        restart();
        writeEntry(4, 7);
        // RocksDB takes the latest entry for the end of its queue.
        writeEntry(9, replica.store().getConsumeQueue("t", 0).get(9).getTagsCode());
        replica.restart(false);
        master.restart(false);
        master.lead(++epoch, Set.of(2L));

        replica.follow(master, epoch);
        replica.awaitAllOf(master);

        StoreReplica.within("the queue is rebuilt").until(() -> {
            replica.queues().compareEntries();
            return replica.queues().rebuildSteps() > 0;
        });
        replica.lead(++epoch, Set.of(1L));
        crash();
        assertAllConsumed();
    }

    private void writeEntry(long offset, long tagsCode) throws IOException {
        CqUnit unit = replica.store().getConsumeQueue("t", 0).get(offset);
        QueueStorage storage = new QueueStorage(replica.store());
        storage.put(new DispatchRequest(
                "t", 0, unit.getPos(), unit.getSize(), tagsCode, 1, offset, "", null, 0, 0, Map.of()));
        storage.submitBuffered();
        awaitWritten(unit.getPos() + unit.getSize());
    }

    private StoreReplica replicaWithId(long id) {
        return new StoreReplica(folder.resolve("replica" + id), id, replicas)
                .with(config -> config.setStoreType("defaultRocksDB"));
    }

    private void restart() throws Exception {
        replica.restart(false);
        replica.lead(++epoch, Set.of(1L));
    }

    /** A close flushes the database, so its files are copied before. */
    private void crash() throws Exception {
        replica.queues().checkpoint();
        Path database = BrokerState.CONSUME_QUEUES.paths().stream()
                .map(replica.folder()::resolve)
                .filter(path -> Files.exists(path.resolve("CURRENT")))
                .findFirst()
                .orElseThrow();
        Path copy = folder.resolve("database");
        StoreReplica.within("no compaction overlaps the copy")
                .ignoreException(NoSuchFileException.class)
                .until(() -> {
                    Map<String, Long> before = sizesIn(database);
                    UtilAll.deleteFile(copy.toFile());
                    StoreDamage.copy(database, copy);
                    return before.equals(sizesIn(database));
                });
        replica.kill();
        UtilAll.deleteFile(database.toFile());
        Files.move(copy, database);
        restart();
    }

    private static Map<String, Long> sizesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::toFile).collect(Collectors.toMap(File::getName, File::length));
        }
    }

    private void send(String topic, int count, int bytes) {
        messages.send(replica, topic, count, bytes);
        awaitWritten(replica.ranges().end());
    }

    private void awaitWritten(long position) {
        QueueStorage storage = new QueueStorage(replica.store());
        StoreReplica.within("the entries are written")
                .until(() -> storage.writtenUntil() == position && !storage.isWriting());
    }

    private void assertAllConsumed() {
        send("t", 1, 1);
        messages.assertConsumedFrom(replica);
    }
}
