package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("stores")
class CutLogTest extends StoreScenario {
    private StoreReplica old;
    private StoreReplica next;

    /** All messages have one size, so one that was cut off begins where the last one ends that was copied over them. */
    @BeforeEach
    void replaceTheMaster() throws Exception {
        old = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        next = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        old.lead(1, Set.of(1L));
        old.write("both", 5);
        next.follow(old, 1);
        next.awaitAllOf(old);
        next.lead(2, Set.of(2L));
        next.write("kept", 3);
    }

    @ParameterizedTest(name = "cut by RocketMQ itself: {0}")
    @ValueSource(booleans = {false, true})
    void whatWasCutOffIsNotBackAfterARestart(boolean byEpochs) throws Exception {
        old.write("lost", 8);
        if (byEpochs) {
            next.fallSilent();
        }
        assertSameAfterARestart();
    }

    @Test
    void whatIsCutOffAtTheBeginningOfAFileIsKept() throws Exception {
        StoreReplica stranger = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        stranger.lead(3, Set.of(3L));
        stranger.write("else", 1);
        byte[] had = old.ranges().read(0, (int) old.ranges().end());
        old.follow(stranger, 3);
        old.awaitAllOf(stranger);
        try (Stream<Path> files = Files.walk(folder.resolve("1/cut-off"))) {
            byte[] kept = Files.readAllBytes(files.filter(file -> file.endsWith("0".repeat(20)))
                    .findFirst()
                    .orElseThrow());
            assertArrayEquals(had, Arrays.copyOf(kept, had.length));
        }
    }

    /** A queue is cut like the log, and a quiet one is not written over for long. */
    @ParameterizedTest(name = "cut by {0}")
    @ValueSource(strings = {"messages", "epochs", "a power cut"})
    void whatWasCutOffAQueueIsNotBackAfterARestart(String by) throws Exception {
        long common = old.ranges().end();
        old.write("lost", 8);
        old.awaitAllReadable();
        next.write("long".repeat(500), 1);
        if (by.equals("epochs")) {
            next.fallSilent();
        } else if (by.equals("a power cut")) {
            old.lose(common, old.ranges().end());
        }
        assertSameAfterARestart();
        old.awaitAllReadable();
    }

    /** Pages reach the disk in any order, so after a power cut the log may end at a gap, with whole messages behind it. */
    @Test
    void whatLayBehindAGapIsNotBackAfterARestart() throws Exception {
        long gapBegin = old.ranges().end();
        old.write("lost", 2);
        long gapEnd = old.ranges().end();
        old.write("lost", 6);
        old.lose(gapBegin, gapEnd);
        assertEquals(gapBegin, old.ranges().end());
        assertSameAfterARestart();
    }

    /** RocketMQ 5.5.0 keeps it, and would vouch for the messages of that epoch to a slave that has them. */
    @ParameterizedTest(name = "cut by RocketMQ itself: {0}")
    @ValueSource(booleans = {false, true})
    void anEpochThatWasCutOffIsForgotten(boolean byEpochs) throws Exception {
        old.write("more", 4);
        old.lead(3, Set.of(1L));
        old.write("late", 1);
        if (byEpochs) {
            old.fallSilent();
        }
        next.follow(old, 3);
        next.awaitAllOf(old);
        assertEquals(old.replication().getEpochEntries(), next.replication().getEpochEntries());
    }

    /** RocketMQ sends the last batch of an epoch under the name of the next one. */
    @Test
    void aMasterThatOnceCopiedAnEpochInOneBatchKnowsWhereToCut() throws Exception {
        StoreReplica third = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        third.follow(old, 1);
        third.awaitAllOf(old);
        next.leadOn(3);
        next.write("late", 1);
        // A heartbeat that came before the batch would name its epoch.
        next.store().getMessageStoreConfig().setHaSendHeartbeatInterval(5_000);
        third.follow(next, 3);
        third.awaitAllOf(next);
        old.write("lost", 3);

        third.lead(4, Set.of(3L));
        old.follow(third, 4);
        old.awaitAllOf(third);
        old.assertSameAs(third);
    }

    /** An empty batch names it, which the simulation relies on. */
    @Test
    void aSlaveThatIsConnectedHearsOfAnEpochThatIsOverBeforeItsFirstBatch() throws Exception {
        old.follow(next, 2);
        old.awaitAllOf(next);
        MessageStoreConfig config = next.store().getMessageStoreConfig();
        config.setMaxHaTransferByteInSecond(0);
        config.setHaFlowControlEnable(true);
        next.leadOn(3);
        next.write("short", 1);
        next.leadOn(4);
        next.write("late", 1);

        config.setHaFlowControlEnable(false);

        old.awaitAllOf(next);
        assertEquals(next.epochsWithMessages(), old.epochsWithMessages());
    }

    private void assertSameAfterARestart() throws Exception {
        old.follow(next, 2);
        old.awaitAllOf(next);
        old.close();

        next.write("late", 9);
        old.open().follow(next, 2);
        old.awaitAllOf(next);
        old.assertSameAs(next);
    }
}
