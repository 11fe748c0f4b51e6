package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how epochs are stored, and how they are read from a master's handshake. */
@NullMarked
class EpochFormatsGoldenTest {
    @Test
    void filesKeepTheirNamesAndBytes(@TempDir Path home) throws IOException {
        StoreFiles store = StoreFiles.of(new Properties(), home.toString());
        EpochFile file = new EpochFile(store.epochs().toString());
        file.appendEntry(new EpochEntry(1, 0));
        file.appendEntry(new EpochEntry(3, 1_100));
        Files.writeString(Files.createDirectories(store.config()).resolve("topics.json"), "{}");
        new SyncedCopies(store).update();

        FormatFacts facts = new FormatFacts();
        facts.addFiles("written", home);
        facts.assertStored("epoch-files");
    }

    /** RocketMQ's reader needs libraries that unit tests lack. {@code ReleasedStoresIT} runs it. */
    @ParameterizedTest
    @CsvSource({
        "0.1.0, broker-agent, 1-0",
        "0.1.0, broker-apache, 1-0",
        "0.2.0, b1, 0-0 1-99190",
        "0.2.0, b2, 0-0 1-99190",
        "0.3.0, b1, 0-0 1-99190 2-132080",
        "0.3.0, b2, 0-0 1-99190 2-132080",
        "0.4.0, b1, 0-0 1-99190 2-132080",
        "0.4.0, b2, 0-0 1-99190 2-132080",
        "0.5.0, b1, 0-0 1-99190 2-132080",
        "0.5.0, b2, 0-0 1-99190 2-132080",
        "0.6.0, b1, 0-0 1-91990 2-122480",
        "0.6.0, b2, 0-0 1-91990 2-122480",
        "0.7.0, b1, 0-0 1-91990 2-122480",
        "0.7.0, b2, 0-0 1-91990 2-122480"
    })
    void releasedFilesHaveTheCurrentFormat(String release, String broker, String epochs, @TempDir Path directory)
            throws IOException {
        String name = broker + "/epochFileCheckpoint";
        new ReleasedFiles(release).unpackBrokers(directory, name);
        Path current = directory.resolve("current");
        new EpochFile(current.toString())
                .initCacheFromEntries(Stream.of(epochs.split(" "))
                        .map(start -> start.split("-"))
                        .map(start -> new EpochEntry(Integer.parseInt(start[0]), Long.parseLong(start[1])))
                        .toList());

        assertEquals(Files.readString(current), Files.readString(directory.resolve(name)));
    }

    /** RocketMQ writes this frame. */
    @Test
    void theHandshakeIsThatOfRocketMq() {
        byte[] frame = HexFormat.of()
                .parseHex("00000001" + "00000018" + "0000000000000063" + "00000003" + "00000001" + "0000000000000000"
                        + "00000003" + "000000000000000b");
        assertArrayEquals(frame, new HaHandshake(List.of(new Start(1, 0), new Start(3, 11)), 99).encode());
    }
}
