package io.mqcontroller.agent.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.store.Finding.Remedy;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreCheckTest {
    private static final String WHOLE_TABLE = "{\"a\":{\"b}\\\"\":[1,2]},\n\"c\":{0:1}}";
    private static final int LOG_FILE_BYTES = 4096;

    @TempDir
    Path root;

    private StoreFiles store;

    @BeforeEach
    void layOutAWholeStore() throws IOException {
        Properties conf = new Properties();
        conf.setProperty("storePathRootDir", root.toString());
        conf.setProperty("mappedFileSizeCommitLog", Integer.toString(LOG_FILE_BYTES));
        conf.setProperty("mappedFileSizeConsumeQueue", "101");
        store = StoreFiles.of(conf);
        write("commitlog/00000000000000000000", "message".repeat(LOG_FILE_BYTES).substring(0, LOG_FILE_BYTES));
        file("commitlog/00000000000000004096", LOG_FILE_BYTES);
        file("consumequeue/orders/0/00000000000000000000", 120);
        write("brokerIdentity", "DefaultCluster#broker-a#2");
        write("epochFileCheckpoint", "2\n0\n1-0\n2-980\n");
        for (String table : List.of("topics.json", "subscriptionGroup.json", "consumerOffset.json", "timermetrics")) {
            write("config/" + table, WHOLE_TABLE);
        }
        file("checkpoint", 4096);
        file("config/timercheck", 4096);
    }

    @Test
    void aWholeStoreAndAnEmptyOneHaveNothingWrong() throws IOException {
        assertEquals(List.of(), StoreCheck.findings(store));
        Properties elsewhere = new Properties();
        elsewhere.setProperty("storePathRootDir", root.resolve("new").toString());
        assertEquals(List.of(), StoreCheck.findings(StoreFiles.of(elsewhere)));
    }

    @Test
    void timerFilesOfTheWrongLengthAreSetAsideAndTheCheckpointStays() throws IOException {
        file("timerlog/00000000000000000000", 4096);
        file("timerwheel", 4096);

        StoreRepair.repair(StoreCheck.findings(store));

        assertEquals(List.of(), StoreCheck.findings(store));
        for (String kept : List.of("timerlog.damaged-1", "timerwheel.damaged-1", "config/timercheck")) {
            assertTrue(Files.exists(root.resolve(kept)), kept);
        }
    }

    @Test
    void theLogOfDLedgerModeIsRefusedWithoutACommitLogOrBesideOneThatWasNeverUsedWithControllers() throws IOException {
        file("dledger-n0/data/00000000000000000000", 64);
        assertEquals(List.of(), StoreCheck.findings(store), "in controller mode since");

        Files.delete(root.resolve("brokerIdentity"));
        assertRefused("dledger-n0", "move it away");

        Files.delete(root.resolve("commitlog/00000000000000000000"));
        Files.delete(root.resolve("commitlog/00000000000000004096"));
        assertRefused("dledger-n0", "mqctl group add and mqctl group retire");
    }

    @Test
    void filesOfAnotherLengthAreRefusedWithTheKeyThatTellsIt() throws IOException {
        file("commitlog/00000000000000000000", 8192);
        file("commitlog/00000000000000004096", 8192);
        assertRefused("commitlog/00000000000000000000", "set mappedFileSizeCommitLog=8192");
    }

    @Test
    void oneFileOfAnotherLengthIsNamedAndAnEmptyLastOneIsRocketMqsBusiness() throws IOException {
        file("commitlog/00000000000000008192", 0);
        assertEquals(List.of(), StoreCheck.findings(store));
        file("commitlog/00000000000000000000", 100);
        assertRefused("commitlog/00000000000000000000", "but each commit log file must have");
    }

    @Test
    void consumeQueuesOfAnotherLengthAreRefused() throws IOException {
        file("consumequeue/orders/0/00000000000000000000", 100);
        assertRefused("consumequeue/orders/0/00000000000000000000", "mappedFileSizeConsumeQueue is 120");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "{\"a\":{\"b\":1}", "{\"a"})
    void aDamagedFileGivesWayToItsBackupAndIsKept(String damaged) throws IOException {
        for (String name :
                List.of("config/topics.json", "config/timermetrics", "brokerIdentity", "epochFileCheckpoint")) {
            String whole = Files.readString(root.resolve(name));
            write(name + ".bak", whole);
            write(name, damaged);

            List<Finding> findings = StoreCheck.findings(store);
            assertEquals(List.of(Remedy.TAKE_BACKUP), remedies(findings));
            StoreRepair.repair(findings);

            assertEquals(whole, Files.readString(root.resolve(name)));
            assertEquals(damaged, Files.readString(root.resolve(name + ".damaged-1")));
            assertEquals(List.of(), StoreCheck.findings(store));
        }
    }

    /** A power cut soon after RocketMQ has written both. */
    @Test
    void aSyncedCopyTakesThePlaceOfAFileWhoseBackupIsDamagedToo() throws IOException {
        SyncedCopies copies = new SyncedCopies(store);
        copies.update();
        for (String name : List.of("config/consumerOffset.json", "epochFileCheckpoint")) {
            String whole = Files.readString(root.resolve(name));
            write(name, "");
            write(name + ".bak", "");
            copies.update();

            List<Finding> findings = StoreCheck.findings(store);
            assertEquals(List.of(Remedy.TAKE_COPY), remedies(findings));
            StoreRepair.repair(findings);

            assertEquals(whole, Files.readString(root.resolve(name)));
            assertEquals(List.of(), StoreCheck.findings(store));
        }
    }

    @Test
    void aCopyFromBeforeTheStoreWasUsedWithoutTheAgentIsNotTaken() throws IOException {
        new SyncedCopies(store).update();
        write("epochFileCheckpoint", "");
        Files.setLastModifiedTime(
                root.resolve("epochFileCheckpoint.synced"),
                FileTime.from(Instant.now().minus(Duration.ofHours(1))));
        assertRefused("epochFileCheckpoint", "corrupt");
    }

    @Test
    void aDamagedFileWithoutABackupIsRefusedAndNothingIsTouched() throws IOException {
        for (String name : List.of("config/consumerOffset.json", "brokerIdentity", "epochFileCheckpoint")) {
            String whole = Files.readString(root.resolve(name));
            write(name, whole.substring(0, 5));
            write("config/timermetrics", "{");
            assertRefused(name, "corrupt");
            StoreRepair.repair(StoreCheck.findings(store));
            assertEquals("{", Files.readString(root.resolve("config/timermetrics")));
            write(name, whole);
            write("config/timermetrics", WHOLE_TABLE);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4096})
    void whatABrokerWroteForTheFirstTimeWhenItWasKilledBeginsAnew(int written) throws IOException {
        file("commitlog/00000000000000000000", 0);
        file("commitlog/00000000000000000000", LOG_FILE_BYTES);
        for (String name : List.of("config/consumerOffset.json", "config/topics.json", "epochFileCheckpoint")) {
            write(name, "{".repeat(written));

            List<Finding> findings = StoreCheck.findings(store);
            assertEquals(List.of(Remedy.BEGIN_ANEW), remedies(findings), name);
            StoreRepair.repair(findings);

            assertFalse(Files.exists(root.resolve(name)), name);
            assertEquals(List.of(), StoreCheck.findings(store));
        }
    }

    @Test
    void whatFillsAgainByItselfBeginsAnew() throws IOException {
        write("config/timermetrics", "{");
        write("config/timermetrics.bak", "");
        file("checkpoint", 0);
        file("config/timercheck", 0);

        StoreRepair.repair(StoreCheck.findings(store));

        assertEquals(List.of(), StoreCheck.findings(store));
        for (String name :
                List.of("config/timermetrics", "config/timermetrics.bak", "checkpoint", "config/timercheck")) {
            assertTrue(Files.exists(root.resolve(name + ".damaged-1")) && !Files.exists(root.resolve(name)), name);
        }
    }

    @Test
    void aMissingFileIsLeftToRocketMqUnlessItsBackupIsDamaged() throws IOException {
        Files.move(root.resolve("config/topics.json"), root.resolve("config/topics.json.bak"));
        Files.delete(root.resolve("config/subscriptionGroup.json"));
        assertEquals(List.of(), StoreCheck.findings(store));
        write("config/topics.json.bak", "{");
        assertRefused("config/topics.json.bak", "missing");
    }

    @Test
    void nothingOfTheStoreIsChangedByLookingAtIt() throws IOException {
        write("config/topics.json", "");
        List<String> before = listing();
        StoreCheck.findings(store);
        assertEquals(before, listing());
    }

    private List<String> listing() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> file + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    private static List<Remedy> remedies(List<Finding> findings) {
        return findings.stream().map(Finding::remedy).toList();
    }

    /** Asserts that there is one finding, to be refused, whose text begins with this file's path and contains this. */
    private void assertRefused(String name, String text) {
        List<Finding> refused = StoreCheck.findings(store).stream()
                .filter(finding -> finding.remedy() == Remedy.REFUSE)
                .toList();
        assertEquals(1, refused.size(), refused.toString());
        assertTrue(refused.get(0).text().startsWith(root.resolve(name) + " "), refused.toString());
        assertTrue(refused.get(0).text().contains(text), refused.toString());
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve(name).getParent())
                        .resolve(root.resolve(name).getFileName()),
                text);
    }

    private void file(String name, long bytes) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        try (RandomAccessFile file = new RandomAccessFile(root.resolve(name).toFile(), "rw")) {
            file.setLength(bytes);
        }
    }
}
