package io.mqcontroller.agent.log;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.store.ha.HAConnection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master whose disk has failed goes on for a moment, and sends zeros for what it could not write. */
@Tag("stores")
class TornMessageTest extends StoreScenario {
    private static final int PAGE_BYTES = 4096;

    private StoreReplica master;
    private StoreReplica slave;

    @BeforeEach
    void copyTheFirstMessages() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("b".repeat(10_000), 8);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.disconnect();
    }

    /** A start cuts the log at the first message that it can't read, and all behind it. */
    @ParameterizedTest(name = "{0} bytes were written")
    @ValueSource(ints = {0, 500})
    void aSlaveThatIsElectedKeepsWhatItWritesOverARestart(int writtenBytes) throws Exception {
        long torn = writeTorn(writtenBytes);
        slave.follow(master, 1);
        within("the slave has copied").until(() -> slave.ranges().end() >= torn);
        boolean confirmed = master.replication().getConnectionList().stream()
                .anyMatch(connection -> connection.getSlaveAckOffset() > torn);

        slave.lead(2, Set.of(2L));
        slave.write("acknowledged", 3);
        long end = slave.ranges().end();
        slave.restart(false);

        assertEquals(end, slave.ranges().end());
        assertFalse(confirmed, "the old master could acknowledge it");
        slave.lead(3, Set.of(2L));
        slave.awaitAllReadable();
    }

    /** A start would take it, without its keys, its tag or its delay. */
    @Test
    void aMessageThatIsTornWithinItsPropertiesIsNotTaken() throws Exception {
        long torn = master.ranges().end();
        master.write("whole body", Map.of("note", "n".repeat(2 * PAGE_BYTES)));
        master.zeroFrom((master.ranges().end() - 1) / PAGE_BYTES * PAGE_BYTES);

        slave.follow(master, 1);

        awaitRefusalAt(torn);
    }

    /** It ends with their length. */
    @Test
    void aMessageWithoutPropertiesIsTakenThoughItsLastPageHasOnlyZeros() throws Exception {
        long begin = master.ranges().end();
        master.write("x");
        long end = master.ranges().end();
        long besideBody = end - begin - 1;
        master.write("x".repeat((int) (2 * PAGE_BYTES - end % PAGE_BYTES + Short.BYTES - besideBody)));
        assertEquals(Short.BYTES, master.ranges().end() % PAGE_BYTES);
        assertArrayEquals(
                new byte[Short.BYTES], master.ranges().read(master.ranges().end() - Short.BYTES, Short.BYTES));

        slave.follow(master, 1);

        within("the slave has confirmed it")
                .until(() -> master.replication().getConnectionList().stream()
                        .anyMatch(connection -> connection.getSlaveAckOffset()
                                == master.ranges().end()));
    }

    /** Else its master, which has stayed, would be alone for good. */
    @Test
    void aSlaveThatHasLeftTheSyncStateSetCopiesItAllTheSame() throws Exception {
        long torn = writeTorn(500);
        slave.follow(master, 1);
        within("the slave has copied").until(() -> slave.ranges().end() >= torn);

        slave.beInSyncStateSet(false);

        slave.awaitAllOf(master);
        slave.assertSameAs(master);
    }

    @Test
    void aSlaveThatHasJoinedTheSyncStateSetLooksAgain() throws Exception {
        slave.beInSyncStateSet(false);
        master.write("before", 3);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.beInSyncStateSet(true);
        master.write("after", 3);
        slave.awaitAllOf(master);
        long torn = master.ranges().end();

        assertTrue(master.store().appendToCommitLog(torn, new byte[100], 0, 100));

        awaitRefusalAt(torn);
    }

    @Test
    void aSlaveThatHasCaughtUpChecksBeforeItLearnsOfItsMembership() throws Exception {
        slave.beInSyncStateSet(false);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        within("the master sends")
                .until(() -> master.replication().getConnectionList().get(0).getSlaveAckOffset() > 0);
        HAConnection connection = master.replication().getConnectionList().get(0);

        long torn = master.ranges().end();
        assertTrue(master.store().appendToCommitLog(torn, new byte[100], 0, 100));

        within("the slave has responded")
                .until(() -> connection.getSlaveAckOffset() > torn
                        || !master.replication().getConnectionList().contains(connection));
        assertEquals(torn, connection.getSlaveAckOffset());
    }

    private void awaitRefusalAt(long torn) {
        within("the slave has connected")
                .until(() -> !master.replication().getConnectionList().isEmpty());
        within("the slave has hung up, and has cut it off")
                .until(() -> master.replication().getConnectionList().isEmpty()
                        && slave.ranges().end() == torn);
    }

    /** A whole message, a torn one, and zeros in the place of a third; in one batch. */
    private long writeTorn(int writtenBytes) {
        master.write("whole", 1);
        long torn = master.ranges().end();
        master.write("t".repeat(1_000), 2);
        master.zeroFrom(torn + writtenBytes);
        return torn;
    }
}
