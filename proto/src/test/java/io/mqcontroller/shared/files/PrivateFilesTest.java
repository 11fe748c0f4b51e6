package io.mqcontroller.shared.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.config.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class PrivateFilesTest {
    private static final int NOBODY = 65_534;
    private static final String SEGMENT = "00000000000000000000";

    private final List<String> log = new ArrayList<>();
    private final PrivateFiles files = new PrivateFiles(log::add);
    private final Path top;

    PrivateFilesTest(@TempDir Path top) {
        this.top = top;
    }

    @ParameterizedTest
    @CsvSource({"755, 700", "711, 700", "777, 700", "2775, 2770", "750, 750"})
    void onlyADirectoryThatIsOpenToEverybodyChanges(String before, String after) throws IOException {
        directory("store", before);
        file("store/lock");

        files.closeDirectory(top.resolve("store"), "lock"::equals);

        assertModes("store=" + after, "store/lock=644");
        assertEquals(before.equals(after) ? 0 : 1, log.size(), log::toString);
    }

    @Test
    void inASharedDirectoryOnlyTheStoresEntriesAreClosed() throws IOException {
        directory("data", "755");
        directory("data/commitlog", "755");
        directory("data/config", "755");
        file("data/checkpoint");
        file("data/notes.txt");
        directory("tmp", "1777");

        store("storePathRootDir", "data").closeWith(files);
        store("storePathRootDir", "tmp").closeWith(files);

        assertModes("data=755", "data/commitlog=700", "data/config=700", "data/checkpoint=600");
        assertModes("data/notes.txt=644", "tmp=1777");
    }

    @Test
    void eachPartOfABrokerStoreIsClosedWhereItLies() throws IOException {
        for (String name : List.of("store", "a", "b", "queues", "etc", "etc/config")) {
            directory(name, "755");
        }
        Files.createSymbolicLink(top.resolve("store/consumequeue"), top.resolve("queues"));
        for (String name : List.of("a/" + SEGMENT, "b/" + SEGMENT, "b/other", "etc/epochs", "etc/epochs.bak")) {
            file(name);
        }

        store(
                        "storePathRootDir", "store",
                        "storePathCommitLog", "a",
                        "readOnlyCommitLogStorePaths", "b",
                        "storePathEpochFile", "etc/epochs")
                .closeWith(files);

        assertModes("store=700", "queues=700", "a=700", "a/" + SEGMENT + "=644", "b=755", "b/" + SEGMENT + "=600");
        assertModes("etc=755", "etc/config=755", "etc/epochs=600", "etc/epochs.bak=600");
    }

    @Test
    void anotherOwnersPathStaysAndAChosenGroupKeepsItsAccess() throws IOException {
        assumeTrue(Files.getAttribute(top, "unix:uid").equals(0), "only root can give a file away");
        Files.setAttribute(top, "unix:mode", 0755);
        Files.setAttribute(directory("volume", "777"), "unix:uid", NOBODY);
        Files.setAttribute(directory("volume/raft", "755"), "unix:gid", NOBODY);
        Files.setAttribute(file("volume/history"), "unix:uid", NOBODY);

        files.closeDirectory(top.resolve("volume"), _ -> true);

        assertModes("volume=777", "volume/raft=750", "volume/history=644");
    }

    @Test
    void aConfigurationAndItsBackupAreClosedIfTheyHoldASecret() throws IOException {
        Path conf = Files.writeString(file("broker.conf"), "socksProxyConfig={}\n# initAuthenticationUser={\"a\":1}\n");
        Files.writeString(file("broker.conf.bak"), "innerClientAuthenticationCredentials={\"secretKey\":\"x\"}\n");

        Secrets.protect(conf, files);
        assertModes("broker.conf=644", "broker.conf.bak=600");

        Secrets.protect(Files.writeString(conf, "tls.server.keyPassword = x\n"), files);
        assertModes("broker.conf=600");
        assertTrue(log.getLast().contains(conf + " to other users"), log::toString);
    }

    private StoreFiles store(String... keysAndPaths) {
        Properties conf = new Properties();
        for (int i = 0; i < keysAndPaths.length; i += 2) {
            conf.setProperty(keysAndPaths[i], top.resolve(keysAndPaths[i + 1]).toString());
        }
        return StoreFiles.of(conf);
    }

    private Path directory(String name, String mode) throws IOException {
        return Files.setAttribute(Files.createDirectory(top.resolve(name)), "unix:mode", Integer.parseInt(mode, 8));
    }

    private Path file(String name) throws IOException {
        return Files.setAttribute(Files.createFile(top.resolve(name)), "unix:mode", 0644);
    }

    private void assertModes(String... namesAndModes) throws IOException {
        for (String expected : namesAndModes) {
            String name = expected.substring(0, expected.indexOf('='));
            int mode = (Integer) Files.getAttribute(top.resolve(name), "unix:mode") & 07777;
            assertEquals(expected, name + "=" + Integer.toOctalString(mode));
        }
    }
}
