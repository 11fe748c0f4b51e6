package io.mqcontroller.agent.log;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies a log whose three full files are 70, 40 and 0 hours old. */
@NullMarked
@Tag("stores")
class CopiedFilesTest extends StoreScenario {
    private StoreReplica master;
    private StoreReplica slave;
    private CopiedFiles copied;

    @BeforeEach
    void copy() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("m".repeat(StoreReplica.FILE_BYTES / 2), 4);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        within("the copy is flushed").until(() -> slave.store().getFlushedWhere() >= 3L * StoreReplica.FILE_BYTES);
        setAge(master, 0, 70);
        setAge(master, 1, 40);
        copied = new CopiedFiles(slave.store());
    }

    @Test
    void copiesExpireWhenTheMastersFilesDo() throws Exception {
        copied.update(Optional.of(from -> new TreeMap<>()));
        assertEquals(List.of(0L, 0L, 0L, 0L), hoursOf(slave), "an older master reports no ages");

        copied.update(Optional.of(master.ranges()::fileAgesMs));
        assertEquals(List.of(70L, 40L, 0L, 0L), hoursOf(slave));
    }

    @Test
    void aFileThatHasExpiredOnTheMasterAgesTooAndNoneBecomesYounger() throws Exception {
        master.expireOpen(1);
        setAge(slave, 2, 10);

        copied.update(Optional.of(master.ranges()::fileAgesMs));

        assertEquals(List.of(40L, 40L, 10L, 0L), hoursOf(slave));
    }

    private static List<MappedFile> filesOf(StoreReplica replica) {
        return replica.store().getCommitLog().getMappedFileQueue().getMappedFiles();
    }

    private static void setAge(StoreReplica replica, int file, long hours) {
        assertTrue(filesOf(replica)
                .get(file)
                .getFile()
                .setLastModified(System.currentTimeMillis() - TimeUnit.HOURS.toMillis(hours) - 1_000));
    }

    private static List<Long> hoursOf(StoreReplica replica) {
        return filesOf(replica).stream()
                .map(file ->
                        TimeUnit.MILLISECONDS.toHours(System.currentTimeMillis() - file.getLastModifiedTimestamp()))
                .toList();
    }
}
