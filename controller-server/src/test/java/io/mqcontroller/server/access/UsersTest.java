package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.config.Credentials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which users remain while their file has an error. */
class UsersTest {
    private Path file;
    private AccessSettings settings;
    private Users users;

    @BeforeEach
    void readAValidFile(@TempDir Path directory) throws IOException {
        file = Files.createTempFile(directory, "users", "");
        Files.writeString(file, "alice operator a\nbob reader b\ninner broker i\n#!revoked eve\n");
        settings = new AccessSettings(
                Demand.FORCE,
                Optional.empty(),
                Optional.of(new Credentials("admin", "of-admin")),
                new TreeSet<>(),
                Optional.of(file),
                List.of());
        users = Users.read(settings);
    }

    @Test
    void aByteOrderMarkIsNoPartOfTheFirstName() throws IOException {
        Files.writeString(file, "\uFEFFalice operator a\r\n");
        assertEquals(Optional.of("a"), Users.read(settings).find("alice").map(Users.User::secret));
    }

    @Test
    void onlyACommentMayHaveAnotherEncoding() throws IOException {
        Files.writeString(file, "# café\nalice operator a\n", StandardCharsets.ISO_8859_1);
        assertEquals(Optional.of("a"), Users.read(settings).find("alice").map(Users.User::secret));

        Files.writeString(file, "alice operator a\n#!revoked rené\n", StandardCharsets.ISO_8859_1);
        assertEquals(
                "authenticationUserFile: line 2 of " + file + " has letters that are not UTF-8; save the file as UTF-8",
                assertThrows(IOException.class, () -> Users.read(settings)).getMessage());
    }

    @Test
    void aDeletedFileRemovesPeopleButNeitherBrokersNorRevocations() throws IOException {
        Files.delete(file);
        assertRemaining(Set.of("admin", "inner"), Set.of("eve"));
    }

    @Test
    void removalsCountBesideAnInvalidLineAndAdditionsDoNot() throws IOException {
        Files.writeString(file, "alice operator a\ncarol operator c\ntypo\n");
        assertRemaining(Set.of("admin", "alice"), Set.of("eve"));
    }

    @Test
    void aChangedSecretOrRoleEndsTheOldOne() throws IOException {
        Files.writeString(file, "alice operator a\nalice reader a\nbob reader new\ninner broker new\ntypo\n");
        assertRemaining(Set.of("admin"), Set.of("eve"));
    }

    @Test
    void anInvalidLineKeepsOnlyABroker() throws IOException {
        Files.writeString(file, "alice operater a\nbob reader b\ninner brokr i\n# café\n", StandardCharsets.ISO_8859_1);
        assertRemaining(Set.of("admin", "bob", "inner"), Set.of("eve"));
    }

    @Test
    void revocationsCountInAFileWithTheWrongMode() throws IOException {
        Files.writeString(file, "alice operator a\nbob reader b\ninner broker i\n#!revoked alice admin\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertRemaining(Set.of("bob", "inner"), Set.of("admin", "alice", "eve"));
    }

    /** A crash leaves a tail of zeros. */
    @Test
    void removalsAndRevocationsCountBesideNulBytes() throws IOException {
        Files.writeString(file, "alice operator a\nbob reader b\n#!revoked alice\n\0\0\0");
        assertRemaining(Set.of("admin", "bob"), Set.of("alice", "eve"));
    }

    @Test
    void aFileInUtf16WithoutItsMarkRemovesNobody() throws IOException {
        Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16LE);
        assertRemaining(Set.of("admin", "alice", "bob", "inner"), Set.of("eve"));
    }

    private void assertRemaining(Set<String> names, Set<String> revoked) {
        assertThrows(IOException.class, () -> Users.read(settings));
        Users remaining = users.remainingWith(settings);
        assertEquals(names, remaining.byName().keySet());
        assertEquals(revoked, remaining.revoked());
        assertEquals(remaining, remaining.remainingWith(settings));
    }
}
