package io.mqcontroller.agent.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.store.QuietQueues;
import io.mqcontroller.shared.broker.StoreFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.ConsumeQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rebuilds a replica of a master whose queue "t" has only expired messages. */
@NullMarked
@Tag("stores")
class QuietQueueTest extends StoreScenario {
    private static final int END = 900;

    private StoreReplica master;
    private StoreReplica rebuilt;

    @BeforeEach
    void rebuild() throws Exception {
        assumeTrue(Files.getFileStore(folder).supportsFileAttributeView("user"), "needs extended attributes");
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("m", END);
        int expired = (int) (master.ranges().end() / StoreReplica.FILE_BYTES) + 1;
        fillUntil((expired + 1L) * StoreReplica.FILE_BYTES);
        master.expireOpen(expired);
        rebuilt = new StoreReplica(folder.resolve("2"), 2, replicas);
        join();
    }

    private void fillUntil(long position) {
        while (master.ranges().end() < position) {
            MessageExtBrokerInner message = StoreReplica.message("x".repeat(10_000), Map.of());
            message.setTopic("busy");
            assertTrue(master.store().putMessage(message).isOk());
        }
        StoreReplica.within("the log is dispatched").until(() -> master.store().dispatchBehindBytes() == 0);
    }

    private void join() throws Exception {
        rebuilt.restart(false);
        rebuilt.follow(master, 1);
        rebuilt.awaitAllOf(master);
        StoreReplica.within("the queues are equal").until(rebuilt.queues().compareNow()::getAsBoolean);
    }

    @ParameterizedTest(name = "killed: {0}")
    @ValueSource(booleans = {false, true})
    void itHasNoFileAndContinuesItsOffsetsAfterARestart(boolean killed) throws Exception {
        assertEquals(List.of(), files());
        rebuilt.close();
        // The queue's end must not depend on that file.
        Files.delete(rebuilt.folder().resolve("queueCheckpoint"));
        rebuilt.restart(killed);
        rebuilt.lead(2, Set.of(2L));

        assertEquals(List.of(), files());
        assertEquals(END, rebuilt.store().getMinOffsetInQueue("t", 0));
        assertEquals(END, rebuilt.store().getMessage("g", "t", 0, END, 1, null).getNextBeginOffset());
        long position = rebuilt.ranges().end();
        rebuilt.write("next", 1);
        assertContinuesWith(position);
    }

    @Test
    void aSlaveGivesItAFileWithItsNextMessage() throws Exception {
        long position = master.ranges().end();
        master.write("next", 1);
        assertContinuesWith(position);
    }

    @Test
    void itsPaddedFileServesWithoutTheAttribute() throws Exception {
        rebuilt.close();
        Properties keys = new Properties();
        keys.setProperty("storePathRootDir", rebuilt.folder().toString());
        keys.setProperty("mappedFileSizeCommitLog", Integer.toString(StoreReplica.FILE_BYTES));
        keys.setProperty("mappedFileSizeConsumeQueue", "20000");

        assertEquals(1, QuietQueues.padAll(StoreFiles.of(keys)));
        assertEquals(0, QuietQueues.padAll(StoreFiles.of(keys)));

        Files.delete(rebuilt.folder().resolve("queueCheckpoint"));
        rebuilt.restart(false);
        assertEquals(ConsumeQueue.class, rebuilt.store().getConsumeQueue("t", 0).getClass());
        rebuilt.lead(2, Set.of(2L));
        long position = rebuilt.ranges().end();
        rebuilt.write("next", 1);
        assertContinuesWith(position);
    }

    @Test
    void itIsRecordedAgainAfterRocketMqHasEmptiedTheQueues() throws Exception {
        rebuilt.close();
        UtilAll.deleteFile(rebuilt.folder().resolve("commitlog").toFile());

        join();

        assertEquals(OptionalLong.of(END), QuietQueues.endOf(rebuilt.folder().resolve("consumequeue/t/0")));
    }

    /** As in a copy of the store that has dropped the attributes. */
    @Test
    void theCheckpointRestoresALostEnd() throws Exception {
        rebuilt.close();
        Path queue = rebuilt.folder().resolve("consumequeue/t/0");
        assertEquals(
                Integer.toString(END), new String((byte[]) Files.getAttribute(queue, "user:mqcontroller.end"), UTF_8));
        Files.delete(queue);

        rebuilt.restart(false);

        assertEquals(END, rebuilt.store().getMaxOffsetInQueue("t", 0));
    }

    /** The rebuild records a deletion where the master's log begins, and the power cut puts the end of this log there. */
    @Test
    void itSurvivesACrashAfterTheLogHasLostAllThatTheMasterStillHas() throws Exception {
        fillUntil(master.ranges().end() + StoreReplica.FILE_BYTES);
        rebuilt.awaitAllOf(master);
        rebuilt.close();
        Files.delete(rebuilt.folder().resolve("consumequeue/t/0"));
        Files.delete(rebuilt.folder().resolve("queueCheckpoint"));
        master.expireOpen(2);
        join();
        rebuilt.lose(master.ranges().begin(), master.ranges().end());
        assertEquals(END, rebuilt.store().getMaxOffsetInQueue("t", 0));

        rebuilt.kill();
        rebuilt.restart(true);

        assertEquals(END, rebuilt.store().getMaxOffsetInQueue("t", 0));
    }

    private void assertContinuesWith(long position) throws Exception {
        StoreReplica.within("the message is in its queue")
                .until(() -> rebuilt.store().getMaxOffsetInQueue("t", 0) == END + 1);
        rebuilt.restart(false);
        assertEquals(END + 1, rebuilt.store().getMaxOffsetInQueue("t", 0));
        assertEquals(END, rebuilt.store().getMinOffsetInQueue("t", 0));
        assertEquals(position, rebuilt.store().getCommitLogOffsetInQueue("t", 0, END));
    }

    private List<Path> files() {
        return StoreFiles.list(rebuilt.folder().resolve("consumequeue/t/0"), any -> true);
    }
}
