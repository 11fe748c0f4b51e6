package io.mqcontroller.agent.log;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.ha.HAConnection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a pair of replicas that wrote their logs before there were controllers. */
@Tag("stores")
class OldLogsTest extends StoreScenario {
    private StoreReplica master;
    private StoreReplica slave;

    /** Both have 500 messages, the old master 300 more. */
    @BeforeEach
    void writeOldLogs() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas);
        slave = new StoreReplica(folder.resolve("2"), 2, replicas);
        master.open().write("both", 500);
        master.close();
        slave.copyOf(master);
        master.open().write("alone", 300);
        slave.open();
    }

    @Test
    void aSlaveThatLacksTheLastMessagesGetsThem() throws Exception {
        master.lead(1, Set.of(1L));
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.assertSameAs(master);
        master.write("new", 100);
        slave.awaitAllOf(master);
        slave.assertSameAs(master);
    }

    @Test
    void aLongerLogIsCutBackToTheLastCommonMessageAndItsEndIsKept() throws Exception {
        long common = slave.ranges().end();
        long end = master.ranges().end();
        byte[] alone = master.ranges().read(common, (int) (end - common));
        slave.lead(1, Set.of(2L));
        slave.write("new", 700);
        master.follow(slave, 1);
        master.awaitAllOf(slave);
        master.assertSameAs(slave);
        Path cutOff = folder.resolve("1/cut-off");
        try (Stream<Path> tails = Files.list(cutOff)) {
            Path tail = tails.findFirst().orElseThrow();
            byte[] kept = Files.readAllBytes(tail.resolve(String.format("%020d", common)));
            assertEquals(0, java.util.Arrays.compare(kept, 0, kept.length, alone, 0, kept.length));
            assertTrue(master.replication().cutOff().orElseThrow().endsWith("kept in " + tail));
        }
    }

    @Test
    void anEmptySlaveCopiesFromTheFirstFileThatIsLeft() throws Exception {
        master.close();
        master.expire(1);
        master.open().lead(1, Set.of(1L));
        StoreReplica empty = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        empty.follow(master, 1);
        empty.awaitAllOf(master);
        assertEquals(StoreReplica.FILE_BYTES, empty.ranges().begin());
        empty.assertSameAs(master);
    }

    @Test
    void aSlaveWhoseEndHasExpiredOnItsMasterBeginsAnew() throws Exception {
        master.write("more", 2_000);
        long end = slave.ranges().end();
        master.close();
        master.expire((int) (end / StoreReplica.FILE_BYTES) + 1);
        master.open().lead(1, Set.of(1L));
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        assertTrue(slave.ranges().begin() >= end);
        slave.assertSameAs(master);
    }

    /** RocketMQ would wait for ever to send what is gone. */
    @Test
    void aConnectedSlaveThatIsOvertakenByExpiryBeginsAnew() throws Exception {
        StoreReplica leading = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        leading.lead(1, Set.of(3L));
        leading.write("more", 2_500);
        StoreReplica empty = new StoreReplica(folder.resolve("4"), 4, replicas).open();
        leading.store().getMessageStoreConfig().setMaxHaTransferByteInSecond(1_000);
        leading.store().getMessageStoreConfig().setHaFlowControlEnable(true);
        empty.follow(leading, 1);
        StoreReplica.within("it has begun to copy").until(() -> empty.ranges().end() > 0);
        leading.expireOpen(2);
        leading.store().getMessageStoreConfig().setHaFlowControlEnable(false);
        leading.replication().disconnectOvertakenSlaves();
        empty.awaitAllOf(leading);
        assertEquals(2 * StoreReplica.FILE_BYTES, empty.ranges().begin());
        empty.assertSameAs(leading);
        assertEquals(Optional.empty(), empty.replication().cutOff(), "its master had it all");
        assertEquals(1, empty.replication().getLastEpoch());
    }

    /** Its acknowledgements would move the confirm offset no more, and consumers would get nothing new. */
    @Test
    void aMemberThatWasAwayForAMomentStillConfirms() throws Exception {
        master.lead(1, Set.of(1L, 2L));
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        master.replication().destroyConnections();
        master.write("after the break", 50);
        slave.awaitAllOf(master);
        // Without all-ack, the store reports the end of its log as the confirm offset.
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        StoreReplica.within("all is confirmed")
                .until(() ->
                        master.store().getConfirmOffset() == master.ranges().end());
    }

    /** A change that failed half-way would leave the master with a set that nobody gave it. */
    @Test
    void theSetChangesWhileSlavesComeAndGo() throws Exception {
        master.lead(1, Set.of(1L, 2L));
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        HAConnection connection = master.replication().getConnectionList().get(0);
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> coming = CompletableFuture.runAsync(() -> {
            while (!done.get()) {
                master.replication().addConnection(connection);
                master.replication().removeConnection(connection);
            }
        });
        try {
            for (int i = 0; i < 1_000; i++) {
                master.replication().setSyncStateSet(Set.of(1L, 2L));
            }
        } finally {
            done.set(true);
            coming.join();
        }
    }

    /** Its broken connection may still stand beside the one that replaced it. */
    @Test
    void aSlaveThatIsConnectedTwiceConfirmsOnce() throws Exception {
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.store().getMessageStoreConfig().setSlaveTimeout(60_000);
        master.lead(1, Set.of(1L, 2L));
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        try (StoreReplica again = new StoreReplica(folder.resolve("again"), 2, new HashMap<>(replicas)).open()) {
            again.follow(master, 1);
            again.awaitAllOf(master);
            assertEquals(2, master.replication().getConnectionCount().get());
            assertEquals(PutMessageStatus.PUT_OK, master.write("both have it"));
            master.replication().setSyncStateSet(Set.of(1L, 2L, 3L));
            master.store().getMessageStoreConfig().setSlaveTimeout(500);
            assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, master.write("the third does not"));
            // Up to 5.3.3 a store does not close before all is confirmed.
            master.replication().setSyncStateSet(Set.of(1L, 2L));
        }
    }

    /** A firewall may let only the port for replication through. */
    @Test
    void aSlaveWhoseMasterAnswersNoQuestionsCopiesAllTheSame() throws Exception {
        StoreReplica leading = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        leading.lead(1, Set.of(3L));
        leading.write("before", 300);
        StoreReplica empty = new StoreReplica(folder.resolve("4"), 4, replicas).open();
        leading.fallSilent();
        empty.follow(leading, 1);
        empty.awaitAllOf(leading);
        leading.replication().destroyConnections();
        leading.write("after", 300);
        empty.awaitAllOf(leading);
        empty.assertSameAs(leading);
    }

    /** RocketMQ's handshake has room for a thousand: a longer list was never copied from again. */
    @Test
    void aLogOfVeryManyEpochsIsCopied() throws Exception {
        master.lead(1, Set.of(1L));
        for (int epoch = 2; epoch <= 1_010; epoch++) {
            master.leadOn(epoch);
            master.write("under epoch " + epoch, 1);
        }
        slave.follow(master, 1_010);
        // Each epoch rewrites a file under a lock that all tests in this JVM share, so every step gets its own wait.
        long end = master.ranges().end();
        while (slave.ranges().end() < end) {
            long copied = slave.ranges().end();
            within("the slave copies beyond " + copied).until(() -> {
                slave.roles().connectNow();
                return slave.ranges().end() > copied;
            });
        }
        slave.awaitAllOf(master);
        slave.assertSameAs(master);
    }

    /**
     * Up to 5.3.3 a slave that stays connected does not hear of the new epoch. By epochs alone it would cut off all
     * messages since.
     */
    @Test
    void aSlaveKeepsWhatItWasSentUnderAnEpochThatItHasNotHeardOf() throws Exception {
        master.lead(1, Set.of(1L, 2L));
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        master.leadOn(2);
        master.write("under the second epoch", 300);
        slave.awaitAllOf(master);
        master.replication().destroyConnections();
        master.write("after the break", 1);
        slave.awaitAllOf(master);
        slave.assertSameAs(master);
        assertFalse(Files.exists(folder.resolve("2/cut-off")), "nothing was cut off");
    }

    @Test
    void metadataIsReplicatedOnlyFromAMasterThatTheLogAccepts() throws Exception {
        StoreReplica empty = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        empty.lead(1, Set.of(3L));
        empty.write("new", 10);
        List<String> accepted = new CopyOnWriteArrayList<>();
        slave.replication().whenMasterIsAccepted("replica-3", () -> accepted.add("empty"));
        slave.follow(empty, 1);
        StoreReplica.within("it names the cause").until(() -> {
            slave.roles().connectNow();
            return slave.replication()
                    .logProblem()
                    .map(Unfitness::text)
                    .orElse("")
                    .contains("started without any");
        });

        master.lead(2, Set.of(1L));
        slave.replication().whenMasterIsAccepted("replica-1", () -> accepted.add("old"));
        slave.follow(master, 2);
        slave.awaitAllOf(master);

        assertEquals(List.of("old"), accepted);
    }
}
