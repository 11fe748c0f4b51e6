package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityFileTest {
    @TempDir
    Path folder;

    @Test
    void theFilesAreThoseOfRocketMqsOwnBrokers() throws IOException {
        IdentityFile file = new IdentityFile(folder.resolve("brokerIdentity"));
        assertEquals(Optional.empty(), file.read());

        Identity appliedFor = new Identity("DefaultCluster", "broker-a", 2, Optional.of("127.0.0.1:10911;1725254278"));
        file.store(appliedFor);
        assertEquals(
                "DefaultCluster#broker-a#2#127.0.0.1:10911;1725254278",
                Files.readString(folder.resolve("brokerIdentity-temp")));
        assertEquals(Optional.of(appliedFor), file.read());

        Identity taken = new Identity("DefaultCluster", "broker-a", 2, Optional.empty());
        file.store(taken);
        assertEquals("DefaultCluster#broker-a#2", Files.readString(folder.resolve("brokerIdentity")));
        assertFalse(Files.exists(folder.resolve("brokerIdentity-temp")));
        assertEquals(Optional.of(taken), file.read());
    }

    @Test
    void aFileThatCannotBeUnderstoodIsNoReasonToTakeASecondIdentity() throws IOException {
        for (String text :
                new String[] {"", "DefaultCluster", "DefaultCluster#broker-a#x", "DefaultCluster#broker-a#0"}) {
            Files.writeString(folder.resolve("brokerIdentity"), text);
            IOException refused =
                    assertThrows(IOException.class, () -> new IdentityFile(folder.resolve("brokerIdentity")).read());
            assertTrue(refused.getMessage().contains("cluster#brokerName#brokerId"), refused.getMessage());
        }
    }

    @Test
    void theSecretIsPrivateAndLastsAsLongAsTheIdentity() throws IOException {
        IdentityFile file = new IdentityFile(folder.resolve("brokerIdentity"));
        Path stored = folder.resolve("brokerIdentity-secret");
        String secret = file.secret();
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(stored)));
        file.store(new Identity("c", "b", 1, Optional.of("host:1;1")));
        assertEquals(secret, file.secret());
        file.store(new Identity("c", "b", 1, Optional.empty()));
        assertEquals(secret, file.secret());

        Files.delete(folder.resolve("brokerIdentity"));
        assertNotEquals(secret, file.secret());
    }

    @Test
    void anOlderStoreGetsASecretAndACorruptOneIsReplaced() throws IOException {
        Path identity = Files.writeString(folder.resolve("brokerIdentity"), "c#b#1");
        assertEquals(64, new IdentityFile(identity).secret().length());

        Files.write(folder.resolve("brokerIdentity-secret"), new byte[] {0, -1});
        String replaced = new IdentityFile(identity).secret();
        assertTrue(replaced.matches("[0-9a-f]{64}"));
        assertEquals(replaced, new IdentityFile(identity).secret());
    }

    @Test
    void aRejectionLastsUntilItsFileOrTheIdentityIsRemoved() throws IOException {
        IdentityFile file = new IdentityFile(folder.resolve("brokerIdentity"));
        Identity identity = new Identity("c", "b", 1, Optional.empty());
        file.store(identity);
        file.store(identity.asRejected());
        assertEquals(Optional.of(identity.asRejected()), file.read());
        Files.delete(folder.resolve("brokerIdentity-rejected"));
        assertEquals(Optional.of(identity), file.read());

        file.store(identity.asRejected());
        Files.delete(folder.resolve("brokerIdentity"));
        assertEquals(Optional.empty(), file.read());
        Identity fresh = new Identity("c", "b", 3, Optional.empty());
        file.store(fresh);
        assertEquals(Optional.of(fresh), file.read());
    }

    @Test
    void theFolderIsMadeWhenItIsMissing() throws IOException {
        IdentityFile file = new IdentityFile(folder.resolve("store/deep/brokerIdentity"));
        file.store(new Identity("c", "b", 1, Optional.empty()));
        assertTrue(file.read().orElseThrow().isFinal());
    }
}
