package io.mqcontroller.agent.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import io.mqcontroller.shared.broker.BrokerState;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the names of a broker store's files, the journal of deletions, and that released stores need no repair. */
@NullMarked
class StoreFilesGoldenTest {
    /** {@link BrokerState} is the inventory of a store. It has the names that only a running broker would otherwise show. */
    @Test
    void filesKeepTheirNames() {
        GoldenFiles.assertStored(
                "store-file-names",
                Stream.of(BrokerState.values())
                        .flatMap(state -> state.paths().stream())
                        .toList());
    }

    @Test
    void deletionsKeepTheirBytes(@TempDir Path store) throws IOException {
        DeletionJournal.Block first =
                new DeletionJournal.Block(11, List.of(new Deletion(new Deletion.Subject("T", 12), 13)));
        DeletionJournal.Block second =
                new DeletionJournal.Block(14, List.of(new Deletion(new Deletion.Subject("U", 15), 16)));
        DeletionJournal journal = new DeletionJournal(store);
        journal.replaceBy(first);
        journal.append(second);

        assertEquals(List.of(first, second), new DeletionJournal(store).read());
        FormatFacts facts = new FormatFacts();
        facts.addFiles("written", store);
        facts.assertStored("deletion-files");
    }

    @Test
    void theListOfPartsKeepsItsBytes(@TempDir Path root) throws IOException {
        assumeTrue(Files.getFileStore(root).supportsFileAttributeView("user"), "needs extended attributes");
        StoreFiles store = StoreFiles.of(new Properties(), root.toString());
        StoreParts.label(store);

        assertArrayEquals(
                CheckedBlocks.encode(1, out -> out.writeBytes("\0\11commitlog\0\6config")),
                Files.readAllBytes(store.root().resolve("checkpoint-parts")));
        assertArrayEquals(
                (byte[]) Files.getAttribute(StoreLabels.fileOf(store), "user:mqcontroller.checkpoint-parts"),
                (byte[]) Files.getAttribute(store.commitLogs().get(0), "user:mqcontroller.commitlog"));
    }

    @ParameterizedTest
    @CsvSource({"0.4.0, 132280, 99190", "0.5.0, 132280, 99190", "0.6.0, 122680, 91990", "0.7.0, 122680, 91990"})
    void releasedDeletionsAreRead(String release, long first, long second, @TempDir Path directory) throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, "b1/deletions");
        assertEquals(
                List.of(new DeletionJournal.Block(first, List.of()), new DeletionJournal.Block(second, List.of())),
                new DeletionJournal(directory.resolve("b1")).read());
    }

    /** Of this release there are no whole stores. */
    @Test
    void epochFilesOfTheOldestReleaseAreIntact(@TempDir Path directory) throws IOException {
        new ReleasedFiles("0.1.0").unpackBrokers(directory, "");
        for (String broker : List.of("broker-agent", "broker-apache")) {
            assertTrue(
                    SmallFile.EPOCHS.isWhole(Files.readAllBytes(directory.resolve(broker + "/epochFileCheckpoint"))),
                    broker);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"})
    void releasedStoresNeedTheirLogAndNoRepair(String release, @TempDir Path directory) throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, "");
        for (String broker : List.of("b1", "b2")) {
            Properties keys = keysOf(directory, broker);
            StoreFiles store = StoreFiles.of(keys);

            assertTrue(Files.exists(store.identity()));
            assertEquals(List.of(), StoreCheck.findings(store), broker);

            String group = keys.getProperty("brokerClusterName") + "#" + keys.getProperty("brokerName");
            assertEquals(List.of(), StoreParts.check(store, group), broker);
            assertEquals(
                    QueueSamples.Verdict.MATCH, new QueueSamples(store).compareWith(Segments.in(store.commitLogs())));
            Files.move(store.commitLogs().get(0), directory.resolve(broker + "-unmounted"));
            assertEquals(
                    store.commitLogs(),
                    StoreParts.check(store, group).stream()
                            .map(StoreParts.Fault::path)
                            .toList());
        }
    }

    /** The released stores have no such queue, so this test writes the attribute as 0.7.0 does. */
    @Test
    void aReleasedQueueWithoutFilesKeepsItsEnd(@TempDir Path directory) throws IOException {
        assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("user"), "needs extended attributes");
        new ReleasedFiles("0.7.0").unpackBrokers(directory, "");
        Path queue = Files.createDirectories(directory.resolve("b1/consumequeue/quiet/0"));
        Files.setAttribute(queue, "user:mqcontroller.end", "4711".getBytes(StandardCharsets.US_ASCII));

        assertEquals(List.of(queue), QuietQueues.in(StoreFiles.of(keysOf(directory, "b1"))));
        assertEquals(OptionalLong.of(4711), QuietQueues.endOf(queue));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.7.0"})
    void releasedLabelsIdentifyTheirVolumes(String release, @TempDir Path directory) throws IOException {
        assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("user"), "needs extended attributes");
        ReleasedFiles files = new ReleasedFiles(release);
        files.unpackBrokers(directory, "");
        files.restoreLabels(directory);
        StoreFiles store = StoreFiles.of(keysOf(directory, "b1"));
        assertEquals(List.of(), StoreParts.check(store, "c#a"));

        // The two logs have the same bytes, so only their labels tell them apart.
        Files.move(directory.resolve("b1/commitlog"), directory.resolve("unmounted"));
        Files.move(directory.resolve("b2/commitlog"), directory.resolve("b1/commitlog"));

        assertEquals(
                store.commitLogs(),
                StoreParts.check(store, "c#a").stream()
                        .filter(StoreParts.Fault::foreign)
                        .map(StoreParts.Fault::path)
                        .toList());
    }

    private static Properties keysOf(Path directory, String broker) throws IOException {
        Properties keys = new Properties();
        keys.load(new StringReader(Files.readString(directory.resolve(broker + ".conf"))));
        return keys;
    }
}
