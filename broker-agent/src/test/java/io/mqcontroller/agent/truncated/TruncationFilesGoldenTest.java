package io.mqcontroller.agent.truncated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.log.AckWatermark;
import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.runtime.PrintingListener;
import io.mqcontroller.proto.controller.PendingResendFile;
import io.mqcontroller.proto.controller.SavedTailFile;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the files that keep truncated messages, and the watermark that decides whether they were acknowledged. */
@NullMarked
class TruncationFilesGoldenTest {
    @Test
    void filesKeepTheirNamesAndContent(@TempDir Path store) throws IOException {
        new AckWatermark(store).update(true, 11, 12);
        TailBuilder messages = new TailBuilder(1_000_000);
        LogRecord first = messages.add("T", "first");
        LogRecord second = messages.add("U", "second");
        Path directory = store.resolve("cut-off").resolve(TailBuilder.ID);
        messages.save(directory, first.end());
        ResendJournal journal =
                SavedTail.open(directory, new PrintingListener()).journal();
        journal.finish(List.of(second));
        journal.begin(13, List.of(first));

        FormatFacts facts = new FormatFacts();
        facts.addMessage("summary", SavedTailFile.parseFrom(take(directory.resolve("summary"))));
        facts.addMessage("pending", PendingResendFile.parseFrom(take(directory.resolve("pending"))));
        new String(take(directory.resolve("origin")), UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> facts.add("origin." + pair[0], pair[1]));
        facts.addFiles("written", store);
        facts.assertStored("truncation-files");
    }

    /** Removes a file that may get more fields, so that its whole bytes are not recorded. */
    private static byte[] take(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);
        return bytes;
    }

    @ParameterizedTest
    @CsvSource({
        "0.2.0, 20261226-190847-from-99190",
        "0.3.0, 20261228-063034-from-99190",
        "0.4.0, 20261230-211232-from-99190",
        "0.5.0, 20270102-040822-from-99190",
        "0.6.0, 20270104-182848-from-91990",
        "0.7.0, 20270109-110640-from-91990"
    })
    void releasedTailsAreRead(String release, String id, @TempDir Path directory) throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, "b1/cut-off/");
        Path saved = directory.resolve("b1/cut-off").resolve(id);
        assertTrue(SavedTail.isTail(saved));
        SavedTail tail = SavedTail.open(saved, new PrintingListener());

        assertTrue(tail.isOpenLoss());
        assertEquals(100, tail.summary().getMessages());
        Set<String> keys = new TreeSet<>();
        TailReader reader = tail.read(0);
        for (LogRecord record = reader.next(); record != null; record = reader.next()) {
            keys.add(record.property("KEYS"));
        }
        assertEquals(100, keys.stream().filter(key -> key.startsWith("alone")).count());
    }

    @ParameterizedTest
    @CsvSource({
        "0.3.0, b1, 148570",
        "0.3.0, b2, 132080",
        "0.4.0, b1, 148570",
        "0.4.0, b2, 148570",
        "0.5.0, b1, 148570",
        "0.5.0, b2, 148570",
        "0.6.0, b1, 137770",
        "0.6.0, b2, 137770",
        "0.7.0, b1, 137770",
        "0.7.0, b2, 137770"
    })
    void releasedWatermarksAreRead(String release, String broker, long offset, @TempDir Path directory)
            throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, broker + "/ackWatermark");
        assertEquals(offset, new AckWatermark(directory.resolve(broker)).offset());
    }
}
