package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads files with unusable addresses and unfilled placeholders, as a start and {@code --check} do. */
@NullMarked
class UnusableValuesTest {
    private final Path directory;
    private final Path file;

    UnusableValuesTest(@TempDir Path directory) {
        this.directory = directory;
        file = directory.resolve("broker.conf");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namesrvAddr | a:9876,b:9876 | separated by ASCII semicolons
            namesrvAddr | a:9876；b:9876 | separated by ASCII semicolons
            namesrvAddr | a | host:port
            brokerIP1 | 127.0.0.1:10911 | without a port
            brokerIP1 | '' | one IP address or host name
            brokerIP2 | 127.0.0.1,127.0.0.2 | one IP address or host name
            controllerAddr | a:9877;b:98770 | host:port
            controllerAddr | http://a:9877 | host:port
            brokerIP1 | {docker-host-ip} | placeholder {docker-host-ip}
            brokerName | ${BROKER_NAME} | placeholder ${BROKER_NAME}
            fileReservedTime | {{ hours }} | placeholder {{ hours }}
            controllerAddr | <host>:9877 | placeholder <host>
            """)
    void theErrorNamesTheKeyTheFileAndTheRemedy(String key, String value, String remedy) {
        String error = String.valueOf(assertThrows(IllegalArgumentException.class, () -> read(key + " = " + value))
                .getMessage());

        assertTrue(
                error.lines()
                        .anyMatch(line ->
                                line.startsWith(key) && line.contains(remedy) && line.endsWith("(from " + file + ")")),
                error);
    }

    @Test
    void theOptionIsCheckedInPlaceOfTheFile() throws IOException {
        assertEquals("a:1", read("namesrvAddr = a,b", "-n", "a:1").broker().getNamesrvAddr());

        String error =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> read("namesrvAddr = a:1", "-n", "a"))
                        .getMessage());
        assertTrue(error.endsWith("(from the option -n)"), error);
    }

    @Test
    void whatWorksIsAccepted() throws IOException {
        BrokerSettings settings = read("""
                namesrvAddr = a:9876; [::1]:9876;
                controllerAddr = n0-127.0.0.1:9877, rmq_controller:9877
                brokerIP1 = fd00::1
                storePathEpochFile = ${user.home}/epochs
                metricsGrpcExporterHeader = Authorization:${x}<y>{z}
                plugInTemplate = ${name}
                """);

        assertEquals("a:9876;[::1]:9876", settings.broker().getNamesrvAddr());
    }

    @Test
    void aReplicaThatHasRunUnderAPlaceholderKeepsStarting() throws IOException {
        Files.writeString(directory.resolve("brokerIdentity"), "DefaultCluster#${NAME}#1");

        BrokerSettings settings = read("brokerName = ${NAME}");

        assertEquals("${NAME}", settings.broker().getBrokerName());
        assertTrue(settings.notices().stream().anyMatch(notice -> notice.contains("placeholder ${NAME}")));
    }

    private BrokerSettings read(String lines, String option, String value) throws IOException {
        return BrokerSettings.read(BrokerArguments.parse("-c", write(lines), option, value));
    }

    private BrokerSettings read(String lines) throws IOException {
        return BrokerSettings.read(BrokerArguments.parse("-c", write(lines)));
    }

    private String write(String lines) throws IOException {
        return Files.writeString(file, """
                        enableControllerMode = true
                        controllerAddr = 127.0.0.1:9877
                        rocketmqHome = /opt/rocketmq
                        storePathRootDir = %s
                        %s
                        """.formatted(directory, lines)).toString();
    }
}
