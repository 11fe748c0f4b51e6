package io.mqcontroller.agent.rocketmq.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.config.BrokerConf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Properties;
import org.apache.rocketmq.common.AbortProcessException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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

    private BrokerSettings start() {
        return BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));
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
        WrittenConfiguration.of(settings).update(changes);
    }
}
