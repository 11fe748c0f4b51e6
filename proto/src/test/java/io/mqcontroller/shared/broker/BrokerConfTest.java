package io.mqcontroller.shared.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerConfTest {
    private static final Set<String> KEYS = Set.of(
            "asyncLearner",
            "brokerClusterName",
            "brokerHeartbeatInterval",
            "brokerName",
            "controllerHeartBeatTimeoutMills",
            "haSendHeartbeatInterval",
            "listenPort",
            "mappedFileSizeCommitLog",
            "storePathCommitLog",
            "storePathEpochFile",
            "storePathRootDir",
            "syncBrokerMetadataPeriod");

    @TempDir
    Path folder;

    @Test
    void whatRocketMqWroteAsItsDefaultsIsNobodysChoice() throws IOException {
        String timeouts =
                "controllerHeartBeatTimeoutMills=10000\nbrokerHeartbeatInterval=1000\nhaSendHeartbeatInterval=+5000\n";
        String others =
                IntStream.range(0, 150).mapToObj(i -> "key" + i + "=0\n").collect(Collectors.joining());

        Properties rewritten = read(timeouts + others).properties();

        rewritten.keySet().removeIf(key -> key.toString().startsWith("key"));
        assertEquals(Map.of("haSendHeartbeatInterval", "+5000"), rewritten);
        assertEquals(3, read(timeouts).properties().size());
    }

    @Test
    void anEmptyClusterNameIsTheDefaultUnlessTheStoreWasUsedWithIt() throws IOException {
        String text = "brokerClusterName =\nbrokerName=a\nstorePathRootDir=" + folder + "\n";
        assertEquals("DefaultCluster", read(text).properties().getProperty("brokerClusterName"));

        Files.writeString(folder.resolve("brokerIdentity"), "#a#1");
        assertEquals("", read(text).properties().getProperty("brokerClusterName"));
    }

    @Test
    void blanksAtTheEndOfAValueDoNotCount() throws IOException {
        assertEquals("true", read("asyncLearner = true \t\r\n").properties().getProperty("asyncLearner"));
    }

    @Test
    void lettersBeyondAsciiAreReadAsRocketMqDoes() throws IOException {
        BrokerConf latin = read("brokerName=b\u00fc\n", StandardCharsets.ISO_8859_1);
        assertEquals("b\u00fc", latin.properties().getProperty("brokerName"));

        BrokerConf utf8 = read("# gr\u00fc\u00dfe\nbrokerName=b\u00fc\n");
        assertEquals("b\u00c3\u00bc", utf8.properties().getProperty("brokerName"));
        assertEquals(1, utf8.notices().size(), utf8.toString());
        assertEquals(0, read("# gr\u00fc\u00dfe\nbrokerName=b\n").notices().size(), "remarks don't matter");
    }

    @Test
    void aStoreThatHasBeenUsedUnderTheOtherReadingIsFoundAgain() throws IOException {
        Files.writeString(folder.resolve("brokerIdentity"), "DefaultCluster#b\u00fc#2");
        BrokerConf conf = read("brokerName=b\u00fc\nstorePathRootDir=" + folder + "\n");
        assertEquals("b\u00fc", conf.properties().getProperty("brokerName"));
    }

    /** The name ends in a byte that ISO-8859-1 takes for a soft hyphen, which only RocketMQ's launcher keeps. */
    @ParameterizedTest
    @ValueSource(strings = {"\u00e4\u00b8\u00ad", "\u00e4\u00b8", "\u4e2d"})
    void aStoreIsFoundUnderEachNameThatAReadingHasGivenIt(String stored) throws IOException {
        Files.writeString(folder.resolve("brokerIdentity"), stored + "#b#2");
        for (String start : List.of("", "\ufeff\n", "# \ufffd\n")) {
            BrokerConf conf = read(start + "brokerClusterName=\u4e2d\nbrokerName=b\nstorePathRootDir=" + folder);

            assertEquals(stored, conf.properties().getProperty("brokerClusterName"), start);
        }
    }

    @Test
    void aNameThatOnlyBeginsLikeTheStoredOneDoesNotFit() throws IOException {
        Files.writeString(folder.resolve("brokerIdentity"), "DefaultCluster#b # main#2");

        BrokerConf conf = read("brokerName=b # main\nstorePathRootDir=" + folder + "\n");

        assertEquals("b # main", conf.properties().getProperty("brokerName"));
    }

    @Test
    void aCommitLogOutsideTheRootIsFoundAgain() throws IOException {
        Files.writeString(folder.resolve("brokerIdentity"), "DefaultCluster#b#2");
        Path log = Files.createDirectory(folder.resolve("log # disk"));
        Files.write(log.resolve("0".repeat(20)), new byte[16]);

        BrokerConf conf = read("brokerName=b\nstorePathRootDir=" + folder + "\nstorePathCommitLog=" + log + "\n");

        assertEquals(log.toString(), conf.properties().getProperty("storePathCommitLog"));
    }

    @Test
    void aStoreIsFoundUnderEachPathThatAReadingHasGivenIt() throws IOException {
        for (String name : List.of("\u00c3\u00bc", "\u00fc", "\u00c3\u00bc # disk")) {
            Path store = Files.createDirectories(folder.resolve(name));
            Files.writeString(store.resolve("brokerIdentity"), "DefaultCluster#b#2");

            BrokerConf conf = read("brokerName=b\nstorePathRootDir=" + folder + "/\u00fc # disk\n");

            assertEquals(store.toString(), conf.properties().getProperty("storePathRootDir"));
            Files.delete(store.resolve("brokerIdentity"));
        }
    }

    @ParameterizedTest
    @CsvSource({"GBK, '# \u5b58\u50a8', ''", "ISO-8859-1, '# gr\u00fc\u00dfe', '\u00a0'"})
    void aFileInALegacyEncodingIsRead(Charset charset, String comment, String space) throws IOException {
        BrokerConf conf = read(comment + "\nstorePathRootDir" + space + "=/data " + comment + "\n", charset);

        assertEquals(Map.of("storePathRootDir", "/data"), conf.properties());
    }

    @Test
    void utf16WithoutAMarkIsRejected() {
        String message = assertThrows(
                        IllegalArgumentException.class, () -> read("brokerName=b\n", StandardCharsets.UTF_16LE))
                .getMessage();

        assertTrue(message.startsWith(folder.resolve("broker.conf") + ": line 1 has a NUL byte"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\ufeffstorePathRootDir=/data\nbrokerName=b\n",
                "\ufeff# mine\nstorePathRootDir=/data\r\nbrokerName=b\r\n",
                "<!--\n  A licence\n-->\nstorePathRootDir = \"/data\"\nbrokerName = 'b'\n",
                "StorePathRootDir=/data # a disk of its own\nBROKERNAME=b\n",
                "storePathRootDir\uff1d/data\u00a0\nbrokerName b\n"
            })
    void whatIsMeantCounts(String text) throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16)) {
            String mark = charset.equals(StandardCharsets.UTF_16LE) ? "\ufeff" : "";
            assertEquals(
                    Map.of("storePathRootDir", "/data", "brokerName", "b"),
                    read(mark + text, charset).properties(),
                    charset.toString());
        }
    }

    @Test
    void aStoreThatHasBeenUsedUnderRocketMqsReadingIsFoundAgain() throws IOException {
        Path used = Files.createDirectories(folder.resolve("store # mine"));
        Files.writeString(used.resolve("brokerIdentity"), "DefaultCluster#b#2");
        BrokerConf conf = read("brokerName=b\nstorePathRootDir=" + folder + "/store # mine\nlistenPort=\"10911\"\n");
        assertEquals("\"10911\"", conf.properties().getProperty("listenPort"));
        assertTrue(conf.notices().get(0).contains("listenPort"), conf.toString());
    }

    /** As RocketMQ's own samples have it. */
    @Test
    void aFolderForTheEpochsGetsTheirFile() throws IOException {
        BrokerConf conf = read("storePathEpochFile=/data/node00\nstorePathCommitLog=/data/node00/commitlog\n");
        assertEquals("/data/node00/epochFileCheckpoint", conf.properties().getProperty("storePathEpochFile"));
        assertEquals(
                "/data/epochs",
                read("storePathEpochFile=/data/epochs\nstorePathCommitLog=/data/log\n")
                        .properties()
                        .getProperty("storePathEpochFile"));
    }

    @Test
    void theHomeFolderIsFilledIn() throws IOException {
        String home = System.getProperty("user.home");
        for (String written : List.of("~", "$HOME", "${HOME}", "${user.home}")) {
            assertEquals(
                    home + "/rocketmq",
                    read("storePathRootDir=" + written + "/rocketmq\n")
                            .properties()
                            .getProperty("storePathRootDir"));
        }
    }

    @Test
    void aKeyThatNobodyKnowsIsNamed() throws IOException {
        assertEquals(
                List.of("no keys of the broker, so they count for plug-ins at most: mine, storePathRotDir (did you mean"
                        + " storePathRootDir?)"),
                read("brokerName=b\nstorePathRotDir=/data\nmine=1\n").notices());
    }

    @Test
    void theOldNameOfTheFilesLengthCountsWhereTheLogHasSuchFiles() throws IOException {
        String conf = "mapedFileSizeCommitLog=4096\nstorePathRootDir=" + folder + "\n";
        assertNull(
                read(conf).properties().getProperty("mappedFileSizeCommitLog"),
                "the files of other replicas are not so long");
        assertTrue(read(conf).notices().get(0).contains("is ignored"));

        logFile(4096);
        assertEquals("4096", read(conf).properties().getProperty("mappedFileSizeCommitLog"));
        assertEquals(
                "1",
                read(conf + "mappedFileSizeCommitLog=1\n").properties().getProperty("mappedFileSizeCommitLog"),
                "the new name wins");

        logFile(8192);
        assertNull(
                read(conf).properties().getProperty("mappedFileSizeCommitLog"), "RocketMQ 5 has not read the old name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "plain", "a#b # c", "C:\\users", "b\u00fc \u4e2d", "two\nlines"})
    void bothLaunchersReadTheValueOfAFormattedLine(String value) throws IOException {
        String line = BrokerConf.line("brokerName", value) + "\n";

        assertEquals(Map.of("brokerName", value), read(line).properties());
        assertEquals(Map.of("brokerName", value), BrokerConf.readAsRocketMq(folder.resolve("broker.conf")));
    }

    private void logFile(long bytes) throws IOException {
        Path log = Files.createDirectories(folder.resolve("commitlog"));
        try (RandomAccessFile file =
                new RandomAccessFile(log.resolve("00000000000000000000").toFile(), "rw")) {
            file.setLength(bytes);
        }
    }

    private BrokerConf read(String text) throws IOException {
        return read(text, StandardCharsets.UTF_8);
    }

    private BrokerConf read(String text, Charset charset) throws IOException {
        return BrokerConf.read(Files.writeString(folder.resolve("broker.conf"), text, charset), KEYS);
    }
}
