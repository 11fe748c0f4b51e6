package io.mqcontroller.agent.services.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs are copied in batches that know nothing of messages, so a slave may be elected, or stopped, in the middle of one. */
@Tag("stores")
class HalfMessageTest extends StoreScenario {
    private StoreReplica master;
    private StoreReplica slave;
    private long common;

    @BeforeEach
    void copyTheFirstMessages() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("b".repeat(10_000), 3);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.awaitAllReadable();
        slave.disconnect();
        common = slave.ranges().end();
    }

    @Test
    void aSlaveThatIsElectedDropsTheHalf() throws Exception {
        master.write("half", 1);
        slave.copy(master, common + 50, common);
        assertTakesOverAt(common);
    }

    @Test
    void aSlaveThatIsElectedDropsHalfOfTheEmptyRestOfAFile() throws Exception {
        master.write("b".repeat(40_000), 1);
        slave.copy(master, common + 50, common + 50);
        assertTakesOverAt(common);
    }

    @Test
    void aSlaveThatIsStoppedWhenHalfIsConfirmedKeepsAll() throws Exception {
        master.write("more", 3);
        slave.copy(master, master.ranges().end(), common + 50);
        slave.restart(false);
        assertTakesOverAt(master.ranges().end());
    }

    @Test
    void aSlaveThatIsStoppedBeforeAllIsConfirmedHasAllInItsQueue() throws Exception {
        master.write("more", 3);
        slave.copy(master, master.ranges().end(), common);
        slave.restart(false);
        assertTakesOverAt(master.ranges().end());
    }

    @Test
    void aSlaveWhoseLogIsCutWhenHalfIsConfirmedGoesOnFillingItsQueue() throws Exception {
        master.write("more", 3);
        // The queue's number is there, 0, which RocketMQ would take for the size of a message.
        slave.copy(master, master.ranges().end() - 50, common + 12);
        assertFollows(slave, master, 1);
    }

    /** RocketMQ's checksum is that of the body, and properties come after it. */
    @ParameterizedTest(name = "killed: {0}")
    @ValueSource(booleans = {false, true})
    void aMessageWithHalfOfItsPropertiesIsCopiedAgain(boolean killed) throws Exception {
        master.write("half", Map.of("KEYS", "the key of it"));
        slave.copy(master, master.ranges().end() - 5, common);
        slave.restart(killed);
        assertFollows(slave, master, 1);
    }

    private void assertTakesOverAt(long end) throws Exception {
        assertTimeoutPreemptively(Duration.ofSeconds(60), () -> slave.lead(2, Set.of(2L)));
        assertEquals(end, slave.ranges().end());
        assertFollows(master, slave, 2);
    }

    private static void assertFollows(StoreReplica following, StoreReplica leading, int epoch) throws Exception {
        leading.write("late", 3);
        following.follow(leading, epoch);
        following.awaitAllOf(leading);
        following.assertSameAs(leading);
        leading.awaitAllReadable();
        following.awaitAllReadable();
    }
}
