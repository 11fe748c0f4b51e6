package io.mqcontroller.agent.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.shared.broker.BrokerConf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes keys as {@code mqadmin updateBrokerConfig} does. */
@NullMarked
class WrittenConfigurationTest {
    private static final String MINIMAL = """
            # The operator's comment.
            enableControllerMode = true
            controllerAddr = 127.0.0.1:9877
            rocketmqHome = /opt/rocketmq
            """;

    private final Path file;

    WrittenConfigurationTest(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("broker.conf"), MINIMAL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r", "\r\n"})
    void aLineBreakInAValueAddsNoKey(String lineBreak) {
        String error = rejection(start(), "regionId", "r" + lineBreak + "roleChangeCommand=/bin/true");

        assertFalse(BrokerConf.readAsRocketMq(file).containsKey("roleChangeCommand"));
        assertTrue(error.contains("regionId"), error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"roleChangeCommand", "ROLECHANGECOMMAND", "messageStorePlugIn", "authorizationProvider"})
    void noProgramCanBeNamed(String key) throws IOException {
        Files.writeString(file, MINIMAL + key + " = /bin/true\n");

        assertTrue(rejection(start(), key, "/bin/false").contains(file.toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ends\\", "a #b", "华东", "\\u000a"})
    void onlyTheChangedKeyIsWritten(String value) throws IOException {
        BrokerSettings settings = start();

        update(settings, "regionId", value);

        assertEquals(value, settings.broker().getRegionId());
        assertEquals(value, start().broker().getRegionId());
        assertEquals(value, BrokerConf.readAsRocketMq(file).getProperty("regionId"));
        assertTrue(Files.readString(file).startsWith(MINIMAL));
        assertEquals(MINIMAL.lines().count() + 1, Files.readAllLines(file).size());
    }

    @Test
    void theFileAndItsBackupKeepTheMode() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Path backup = Files.writeString(Path.of(file + ".bak"), "older, and readable by all");

        update(start(), "traceOn", "false");

        assertEquals(MINIMAL, Files.readString(backup));
        for (Path written : List.of(file, backup)) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(written)));
        }
    }

    @Test
    void aFileThatCannotBeWrittenDoesNotPreventAnImmediateChange() throws IOException {
        BrokerSettings settings = start();
        Files.delete(file);

        update(settings, "brokerPermission", "4");

        assertEquals(4, settings.broker().getBrokerPermission());
    }

    @ParameterizedTest
    @CsvSource({
        "brokerRole, ASYNC_MASTER, mqctl group switchover",
        "brokerId, 0, mqctl group switchover",
        "duplicationEnable, true, controllers assign",
        "enableControllerMode, false, controllers assign",
        "brokerName, other, restart the broker",
        "storePathCommitLog, /tmp, restart the broker",
        "mappedFileSizeCommitLog, 1024, stored data",
        "syncFromLastFile, true, lose",
        "flushDiskTyp, SYNC_FLUSH, not a key",
        "allAckInSyncStateSet, ture, true or false",
        "allAckInSyncStateSet, '', true or false",
        "fileReservedTime, 48h, whole number",
        "flushDiskType, SYNC, SYNC_FLUSH",
        "masterLeaseMillis, 1, 300",
        "namesrvAddr, 'a:1,b:2', semicolons",
        "controllerAddr, '', controllerAddr is missing"
    })
    void aRejectedChangeHasARemedyAndAppliesNothing(String key, String value, String remedy) {
        BrokerSettings settings = start();
        List<String> before = settings.lines(BrokerArguments.Print.ALL);

        String error = rejection(settings, "traceOn", "false", key, value);

        assertTrue(error.contains(key) && error.contains(remedy), error);
        assertEquals(before, settings.lines(BrokerArguments.Print.ALL));
    }

    /** RocketMQ chooses its flush service at startup, and casts it by the current value. */
    @Test
    void theFlushTypeChangesWithTheNextStart() throws IOException {
        Files.writeString(file, MINIMAL + "flushDiskType=ASYNC_FLUSH\n");
        BrokerSettings settings = start();

        update(settings, "flushDiskType", "sync_flush", "maxMessageSize", "1024");

        assertEquals(FlushDiskType.ASYNC_FLUSH, settings.store().getFlushDiskType());
        assertEquals(1024, settings.store().getMaxMessageSize());
        assertEquals("SYNC_FLUSH", BrokerConf.readAsRocketMq(file).getProperty("flushDiskType"));
        assertEquals(FlushDiskType.SYNC_FLUSH, start().store().getFlushDiskType());
    }

    @Test
    void aChangeThatNeedsARestartFailsIfItCannotBeWritten() throws IOException {
        BrokerSettings settings = start();
        Files.delete(file);

        assertTrue(rejection(settings, "flushDiskType", "ASYNC_FLUSH").contains("cannot be written"));
    }

    @Test
    void noSecretIsShownAndItsPlaceholderChangesNothing() throws IOException {
        String secrets = """
                socksProxyConfig = {"0.0.0.0/0":{"password":"hunter2"}}
                metricsGrpcExporterHeader = Authorization:hunter2
                roleChangeCommand = /bin/echo hunter2
                plugInPassword = hunter2
                hunter2"}
                """;
        Files.writeString(file, MINIMAL + secrets);
        BrokerSettings settings = start();
        WrittenConfiguration configuration = configurationOf(settings);

        String shown = configuration.getAllConfigsFormatString() + settings.lines(BrokerArguments.Print.ALL);
        assertFalse(shown.contains("hunter2"), shown);
        assertTrue(shown.contains("\ncontrollerAddr=127.0.0.1:9877\n"), shown);
        assertEquals("hunter2", configuration.getAllConfigs().getProperty("plugInPassword"));

        update(
                settings,
                "innerClientAuthenticationCredentials",
                "(not shown)",
                "metricsGrpcExporterHeader",
                "(not shown)",
                "regionId",
                "east");
        assertEquals(MINIMAL + secrets + "regionId = east\n", text());
    }

    @Test
    void aNewSecretClosesTheFile() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        update(start(), "metricsGrpcExporterHeader", "Authorization:hunter2");

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    private BrokerSettings start() {
        return BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));
    }

    private static WrittenConfiguration configurationOf(BrokerSettings running) {
        CentralOverlay start = new CentralOverlay(
                running.with(Map.of()),
                CentralSettings.getDefaultInstance(),
                running,
                new TreeMap<>(),
                new TreeMap<>());
        return WrittenConfiguration.of(start, false, _ -> {});
    }

    private String rejection(BrokerSettings settings, String... keysAndValues) {
        String before = text();
        AbortProcessException error = assertThrows(AbortProcessException.class, () -> update(settings, keysAndValues));
        assertEquals(before, text());
        return error.getErrorMessage();
    }

    private String text() {
        try {
            return Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void update(BrokerSettings settings, String... keysAndValues) {
        Properties changes = new Properties();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            changes.setProperty(keysAndValues[i], keysAndValues[i + 1]);
        }
        configurationOf(settings).update(changes);
    }
}
