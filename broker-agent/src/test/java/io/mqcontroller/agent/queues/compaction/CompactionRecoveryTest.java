package io.mqcontroller.agent.queues.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.replication.StoreDamage;
import io.mqcontroller.agent.replication.StoreReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.kv.CompactionLog;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a compacted topic keeps its keys through torn files, and through compactions that fail or are interrupted. */
@Tag("stores")
class CompactionRecoveryTest extends CompactionScenario {
    @Test
    void aTornLogIsTruncatedAndCopied() throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("old", 8);
        join(slave);
        expire();
        awaitFit(slave);
        // Within the last message's properties, within its header, and in an earlier message.
        for (int lostBytes : new int[] {3, 60, 300}) {
            int end =
                    messages(slave).stream().mapToInt(MessageExt::getStoreSize).sum();
            slave.close();
            Path file = slave.folder().resolve("compaction/compactionLog/t/0").resolve("0".repeat(20));
            try (FileChannel log = FileChannel.open(file, StandardOpenOption.WRITE)) {
                log.write(ByteBuffer.allocate(lostBytes), end - lostBytes);
            }
            slave.restart(false);

            assertEquals("old", latestValues(slave).get("k0"));
            assertTrue(values.entrySet().containsAll(latestValues(slave).entrySet()));
            join(slave);
        }
    }

    /** RocketMQ's recovery skips the first unconfirmed message, and no master is left to repair the gap. */
    @Test
    void aSlaveThatIsStoppedBeforeAllIsConfirmedKeepsAllKeys() throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("old", 3);
        join(slave);
        slave.disconnect();
        long confirmed = slave.ranges().end();
        put("new", 3);
        slave.copy(master, master.ranges().end(), confirmed);
        master.close();

        slave.restart(false);
        slave.lead(++epoch, Set.of(2L));

        soon(() -> assertEquals(values, latestValues(slave)));
        assertEquals(6, messages(slave).size());
    }

    /** The log has three pairs of files, with 9, 9 and 7 messages. */
    @ParameterizedTest
    @CsvSource({
        "compactionLog, 0, END, 8",
        "compactionLog, 1, MIDDLE, 12",
        "compactionLog, 2, MIDDLE, 21",
        "compactionLog, 1, CONTENT, 9",
        "compactionLog, 1, FILE, 9",
        "compactionLog, 2, FILE, 18",
        "compactionCq, 0, END, 8",
        "compactionCq, 1, MIDDLE, 12",
        "compactionCq, 2, MIDDLE, 21",
        "compactionCq, 1, CONTENT, 9",
        "compactionCq, 2, CONTENT, 18",
        "compactionCq, 0, FILE, 0",
        "compactionCq, 2, FILE, 18"
    })
    void aLogWithAHoleServesWhatPrecedesItAndIsCopied(String directory, int number, Loss loss, int intact)
            throws Exception {
        StoreReplica slave = replica(2, NEVER_MS);
        put("old", 25);
        join(slave);
        expire();
        awaitFit(slave);
        List<MessageExt> stored = messages(slave);
        slave.close();

        boolean index = directory.equals("compactionCq");
        Path file;
        try (Stream<Path> files =
                Files.list(slave.folder().resolve("compaction").resolve(directory + "/t/0"))) {
            file = files.sorted().toList().get(number);
        }
        int[] sizes = stored.stream()
                .skip(9L * number)
                .limit(9)
                .mapToInt(message -> index ? BatchConsumeQueue.CQ_STORE_UNIT_SIZE : message.getStoreSize())
                .toArray();
        loss.inflict(file, sizes);
        slave.restart(false);

        assertEquals(keysOf(stored.subList(0, intact)), keysOf(messages(slave)));
        join(slave);
        put("new", 12);
        awaitFit(slave);
    }

    @Test
    void aCompactedLogIsNotTakenForATornOne() throws Exception {
        put("old", 40);
        put("new", 40);
        awaitDispatch();
        start(master, 20);
        soon(() -> assertTrue(messages(master).size() < 80, "replaced values are dropped"));

        start(master, NEVER_MS);
        assertEquals(values, latestValues(master));
        assertTrue(Files.notExists(master.folder().resolve("compaction/discarded")));
    }

    @Test
    void aFileThatIsReadDuringItsCompactionIsDeleted() throws Exception {
        start(master, 20);
        master.lead(++epoch, Set.of(1L));
        put("old", 5);
        awaitDispatch();
        GetMessageResult reading = master.store().getMessage("g", TOPIC, 0, 0, 32, null);
        put("new", 20);
        awaitDispatch();
        soon(() -> assertEquals(values.size(), messages(master).size(), "replaced values are dropped"));

        Path first = master.folder().resolve("compaction/compactionLog/t/0/00000000000000000000.delete");
        soon(() -> assertTrue(Files.notExists(first)));
        assertEquals(
                "k0",
                MessageDecoder.decode(reading.getMessageBufferList().get(0)).getKeys());
        reading.release();
    }

    @ParameterizedTest
    @CsvSource({"compactionLog", "compactionCq"})
    void aFileThatACompactionHasLeftDoesNotPreventTheStart(String directory) throws Exception {
        put("old", 25);
        expire();
        master.close();
        Path first = master.folder().resolve("compaction/" + directory + "/t/0/00000000000000000000");
        Files.copy(first, Path.of(first + ".delete"));

        master.restart(false);

        assertEquals(values, latestValues(master));
        assertTrue(Files.notExists(master.folder().resolve("compaction/discarded")));
    }

    /** A directory takes the name of the output's second file, as a stand-in for a lack of space or of file descriptors. */
    @ParameterizedTest
    @CsvSource({"compactionLog", "compactionCq"})
    void aCompactionThatCannotCreateAFileKeepsAllKeysAndLeavesNothing(String directory) throws Exception {
        put("old", 25);
        awaitDispatch();
        Path part = master.folder().resolve("compaction/" + directory + "/t/0");
        Path output = part.resolve(CompactionLog.COMPACTING_SUB_FOLDER);
        try (Stream<Path> files = Files.list(part)) {
            Files.createDirectories(
                    output.resolve(files.sorted().toList().get(1).getFileName()));
        }

        compact();
        assertEquals(values, latestValues(master));
        assertTrue(Files.notExists(output));

        put("new", 25);
        awaitDispatch();
        compact();
        assertTrue(messages(master).size() < 50, "replaced values are dropped");
        start(master, NEVER_MS);
        assertEquals(values, latestValues(master));
    }

    @Test
    void aMasterThatIsKilledAtAnyStepOfACompactionKeepsAllKeys() throws Exception {
        CompactionSteps compaction = recordCompaction();
        for (int done = 0; done <= compaction.count(); done++) {
            master.close();
            compaction.stopAfter(done);
            master.restart(true);

            String step = "after step " + done;
            assertEquals(values, latestValues(master), step);
            assertTrue(Files.notExists(master.folder().resolve("compaction/discarded")), step);
            assertEquals(List.of(), compaction.leftovers(), step);
        }
    }

    /** Lets RocketMQ compact the files 0, 2, 3 and 4 into 0 and 1: one new file takes an old name, and one fills an earlier gap. */
    private CompactionSteps recordCompaction() throws Exception {
        put("first", 3);
        for (int i = 0; i < 8; i++) {
            put("second", 2);
        }
        awaitDispatch();
        compact();
        put("third", 12);
        put("fourth", 12);
        put("last", 3);
        expire();
        master.close();
        Path before = folder.resolve("before");
        Path directory = master.folder().resolve("compaction");
        StoreDamage.copy(directory, before);
        start(master, NEVER_MS);
        compact();
        master.close();
        Path after = folder.resolve("after");
        StoreDamage.copy(directory, after);
        assertEquals(List.of(0L, 2L, 3L, 4L, 5L), fileNumbers(before));
        assertEquals(List.of(0L, 1L, 5L), fileNumbers(after));
        return new CompactionSteps(before, after, directory);
    }

    private static List<Long> fileNumbers(Path compaction) throws IOException {
        try (Stream<Path> files = Files.list(compaction.resolve("compactionLog/t/0"))) {
            return files.sorted()
                    .map(file -> Long.parseLong(file.getFileName().toString())
                            / file.toFile().length())
                    .toList();
        }
    }

    private void compact() {
        Compactions.runOnce(master.store(), new QueueId(TOPIC, 0));
    }

    /** Names the part of a file that has not reached the disk. */
    enum Loss {
        /** Its last record, and all that follows. */
        END,
        /** Its fourth record. */
        MIDDLE,
        CONTENT,
        FILE;

        void inflict(Path file, int[] recordSizes) throws IOException {
            if (this == FILE) {
                Files.delete(file);
                return;
            }
            int first = this == END ? recordSizes.length - 1 : this == MIDDLE ? 3 : 0;
            int from = Arrays.stream(recordSizes, 0, first).sum();
            byte[] content = Files.readAllBytes(file);
            Arrays.fill(content, from, this == MIDDLE ? from + recordSizes[first] : content.length, (byte) 0);
            Files.write(file, content);
        }
    }

    private static List<String> keysOf(List<MessageExt> messages) {
        return messages.stream()
                .map(message -> message == null ? "undecodable" : message.getKeys())
                .toList();
    }
}
