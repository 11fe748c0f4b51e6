package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.ConsumeQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damages queues in ways that leave their ends in agreement with the other replicas. */
@NullMarked
@Tag("stores")
class HiddenMessagesTest extends StoreScenario {
    private final TaggedMessages messages = new TaggedMessages();

    /** A page ends within the tag hash of entry 204, before that of entry 409, and after the position of entry 614. */
    @ParameterizedTest(name = "{1} bytes from {0} of {2} entries")
    @CsvSource({"4096, 4096, 300", "8192, 8, 410", "12280, 8, 615", "12280, 8, 700"})
    void anEntryOnTwoPagesIsDerivedAgain(int from, int bytes, int entries) throws Exception {
        StoreReplica replica = leading();
        messages.send(replica, "t", entries, 1);
        TaggedMessages.awaitDispatch(replica);
        replica.queues().checkpoint();
        replica.host().committed.put(new QueueId("t", 0), 7L);
        replica.kill();
        zero(replica, from, bytes);

        replica.restart(true);

        messages.assertConsumedFrom(replica);
        assertEquals(Map.of(new QueueId("t", 0), 7L), replica.host().committed);
    }

    /** A lost page can bring back the entries of messages that an earlier power cut took from the log. They point anywhere. */
    @ParameterizedTest(name = "moved by {0} bytes, followed by {1} intact entries")
    @CsvSource({"-1001, 0", "-1001, 5", "1001, 0", "1001, 5"})
    void entriesOfLostMessagesAreReplaced(int shift, int intact) throws Exception {
        StoreReplica replica = leading();
        messages.send(replica, "t", 100, 1);
        TaggedMessages.awaitDispatch(replica);
        replica.queues().checkpoint();
        replica.kill();
        Path file = queueFile(replica);
        ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(file));
        for (int offset = 50; offset < 60; offset++) {
            int at = offset * ConsumeQueue.CQ_STORE_UNIT_SIZE;
            entries.putLong(at, entries.getLong(at) + shift);
        }
        Arrays.fill(entries.array(), (60 + intact) * ConsumeQueue.CQ_STORE_UNIT_SIZE, entries.limit(), (byte) 0);
        Files.write(file, entries.array());

        replica.restart(true);

        messages.assertConsumedFrom(replica);
    }

    @Test
    void replicasCorrectOldEntriesThatDiffer() throws Exception {
        StoreReplica master = leading();
        messages.send(master, "t", 700, 1);
        TaggedMessages.awaitDispatch(master);
        master.close();
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas);
        slave.copyOf(master);
        zero(master, 8192, 8);
        zero(slave, 4096, 4);
        zero(slave, 12280, 8);

        master.restart(false);
        slave.restart(false);
        master.lead(2, Set.of(1L));
        slave.follow(master, 2);
        slave.awaitAllOf(master);

        StoreReplica.within("both are corrected").untilAsserted(() -> {
            slave.queues().compareEntries();
            messages.assertConsumedFrom(slave);
            messages.assertConsumedFrom(master);
        });
    }

    @Test
    void aStartWithoutTheLogKeepsTheEvidence() throws Exception {
        StoreReplica replica = closedWithBacklog();
        Path checkpoint = replica.folder().resolve("queueCheckpoint");
        byte[] evidence = Files.readAllBytes(checkpoint);
        Path log = replica.folder().resolve("commitlog");
        Files.move(log, folder.resolve("volume"));
        replica.restart(false);
        replica.close();
        assertArrayEquals(evidence, Files.readAllBytes(checkpoint));
        UtilAll.deleteFile(log.toFile());
        Files.move(folder.resolve("volume"), log);

        replica.restart(false);

        messages.assertConsumedFrom(replica);
        assertEquals(0, replica.store().getMaxOffsetInQueue("deleted", 0));
    }

    @Test
    void aBacklogIsRestoredWithoutEvidence() throws Exception {
        StoreReplica replica = closedWithBacklog();
        for (String lost : List.of("consumequeue", "queueCheckpoint", "deletions", "deletions.copy")) {
            UtilAll.deleteFile(replica.folder().resolve(lost).toFile());
        }
        // Some releases dispatch the whole log themselves, with the deleted topic.
        AtomicLong revived = new AtomicLong();
        replica.afterLoad(store -> revived.set(store.getMaxOffsetInQueue("deleted", 0)));

        replica.restart(false);

        messages.assertConsumedFrom(replica);
        assertEquals(revived.get(), replica.store().getMaxOffsetInQueue("deleted", 0));
    }

    /** The log has more files than RocketMQ's recovery reads. */
    private StoreReplica closedWithBacklog() throws Exception {
        StoreReplica replica = leading();
        new TaggedMessages().send(replica, "deleted", 5, 1);
        messages.send(replica, "quiet", 10, 1);
        messages.send(replica, "t", 100, StoreReplica.FILE_BYTES / 4);
        TaggedMessages.awaitDispatch(replica);
        replica.store().deleteTopics(Set.of("deleted"));
        replica.close();
        return replica;
    }

    private StoreReplica leading() throws Exception {
        StoreReplica replica = new StoreReplica(folder.resolve("1"), 1, replicas)
                .with(config -> config.setFlushIntervalConsumeQueue(Integer.MAX_VALUE));
        TaggedMessages.createTopics(replica, List.of("t", "quiet"));
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        return replica;
    }

    private static Path queueFile(StoreReplica replica) {
        return replica.folder().resolve("consumequeue/t/0").resolve("0".repeat(20));
    }

    private static void zero(StoreReplica replica, int from, int bytes) throws IOException {
        Path file = queueFile(replica);
        byte[] entries = Files.readAllBytes(file);
        Arrays.fill(entries, from, from + bytes, (byte) 0);
        Files.write(file, entries);
    }
}
