package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.core.Identity;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that identity files are written as before, and that those of every release are read. */
@NullMarked
class IdentityFileGoldenTest {
    @Test
    void filesKeepTheirNamesAndBytes(@TempDir Path store) throws IOException {
        FormatFacts facts = new FormatFacts();
        IdentityFile file = new IdentityFile(
                StoreFiles.of(new Properties(), store.toString()).identity());
        Files.createDirectories(store.resolve("store"));
        Identity identity = new Identity("c", "g", 7, Optional.empty());

        file.store(new Identity("c", "g", 7, Optional.of("a:1;2")));
        facts.addFiles("applied for", store);
        file.store(identity);
        facts.addFiles("granted", store);
        facts.assertStored("identity-files");

        // Only the name of this file counts.
        Files.createFile(store.resolve("store/brokerIdentity-rejected"));
        assertEquals(Optional.of(identity.asRejected()), file.read());
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0, broker-agent, peers, orders, 1",
        "0.1.0, broker-apache, peers, payments, 2",
        "0.2.0, b1, c, a, 2",
        "0.2.0, b2, c, a, 1",
        "0.3.0, b1, c, a, 2",
        "0.3.0, b2, c, a, 1",
        "0.4.0, b1, c, a, 2",
        "0.4.0, b2, c, a, 1",
        "0.5.0, b1, c, a, 2",
        "0.5.0, b2, c, a, 1",
        "0.6.0, b1, c, a, 2",
        "0.6.0, b2, c, a, 1",
        "0.7.0, b1, c, a, 2",
        "0.7.0, b2, c, a, 1"
    })
    void releasedFilesAreRead(
            String release, String broker, String cluster, String group, long id, @TempDir Path directory)
            throws IOException {
        String file = broker + "/brokerIdentity";
        new ReleasedFiles(release).unpackBrokers(directory, file);
        assertEquals(
                Optional.of(new Identity(cluster, group, id, Optional.empty())),
                new IdentityFile(directory.resolve(file)).read());
    }
}
