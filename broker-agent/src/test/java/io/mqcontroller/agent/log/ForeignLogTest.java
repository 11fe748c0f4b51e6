package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests slaves whose epochs agree with their master's, and whose logs may not. */
@Tag("stores")
class ForeignLogTest extends StoreScenario {
    private StoreReplica master;
    private StoreReplica slave;

    @BeforeEach
    void open() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("group a ", 50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"group b ", "another group, with longer messages "})
    void theLogOfAnotherGroupIsRejectedAndStaysAsItIs(String body) throws Exception {
        slave.lead(1, Set.of(2L));
        slave.write(body, 45);
        long end = slave.ranges().end();

        slave.follow(master, 1);

        assertRejectsHistory();
        assertTrue(awaitProblem().text().length() <= 255, "the controllers would cut off the remedy");
        assertEquals(end, slave.ranges().end());
        assertFalse(Files.exists(folder.resolve("2/cut-off")));
        assertNull(slave.roles().followingWithCommonHistory(), "the log comparison would overwrite it");
    }

    /** The master's files have expired, so no message can show whose log this is. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogThatEndsBeforeTheMastersBeginsIsSavedUnlessItHasExpired(boolean expired) throws Exception {
        master.write("group a ", 2_500);
        master.close();
        master.expire(2);
        master.open().lead(2, Set.of(1L));
        slave.lead(1, Set.of(2L));
        slave.write("group b ", 45);
        if (expired) {
            Files.setLastModifiedTime(
                    Path.of(slave.store()
                            .getCommitLog()
                            .getMappedFileQueue()
                            .getLastMappedFile()
                            .getFileName()),
                    FileTime.from(Instant.now().minus(Duration.ofDays(30))));
        }

        slave.follow(master, 2);

        slave.awaitAllOf(master);
        assertEquals(!expired, Files.exists(folder.resolve("2/cut-off")));
    }

    @Test
    void aForeignMessageThatIsLongerThanTheMastersLogIsRejected() throws Exception {
        slave.lead(1, Set.of(2L));
        // With a property, as each message of a broker: a log that ends with zeros may be torn, and proves nothing.
        slave.write("b".repeat((int) master.ranges().end()), Map.of("CLUSTER", "b"));

        slave.follow(master, 1);

        assertRejectsHistory();
    }

    @Test
    void anotherFileSizeIsRejectedWithTheValueToWrite() throws Exception {
        slave.store().getMessageStoreConfig().setMappedFileSizeCommitLog(2 * StoreReplica.FILE_BYTES);

        slave.follow(master, 1);

        assertTrue(
                awaitProblem().text().contains("set mappedFileSizeCommitLog=" + StoreReplica.FILE_BYTES),
                slave::toString);
        assertEquals(0, slave.ranges().end());
    }

    /** The comparison of logs repairs it later. */
    @Test
    void aCorruptLastMessageIsNoOtherHistory() throws Exception {
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        slave.awaitAllReadable();
        slave.disconnect();
        slave.zeroFrom(slave.ranges().end() - 8);
        master.write("later", 3);

        slave.follow(master, 1);

        slave.awaitAllOf(master);
        assertNotNull(slave.roles().followingWithCommonHistory());
    }

    private void assertRejectsHistory() {
        Unfitness problem = awaitProblem();
        assertEquals(Unfitness.Code.LOG_FOREIGN, problem.code(), slave::toString);
        assertTrue(
                problem.text().contains("its commit log has another history than its master's"),
                "released controllers search for these words");
    }

    private Unfitness awaitProblem() {
        return StoreReplica.within("the slave names a problem")
                .until(
                        () -> {
                            slave.roles().connectNow();
                            return slave.replication().logProblem();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }
}
