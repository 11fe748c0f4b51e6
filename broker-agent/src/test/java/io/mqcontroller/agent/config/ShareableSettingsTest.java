package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs RocketMQ's JSON parser. */
@NullMarked
@Tag("stores")
class ShareableSettingsTest {
    private final ShareableSettings settings;

    ShareableSettingsTest(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("broker.conf"), """
                enableControllerMode=true
                controllerAddr=127.0.0.1:9877
                rocketmqHome=/opt/rocketmq
                fileReservedTime=96
                innerClientAuthenticationCredentials={"accessKey":"broker","secretKey":"hush-inner"}
                initAuthenticationUser={"username":"admin","password":"hush-admin"}
                metricsGrpcExporterHeader=Authorization:hush-header
                roleChangeCommand=/bin/sh
                authenticationWhitelist=hush-list
                somePluginPassword=hush-plugin
                """);
        settings = new ShareableSettings(BrokerSettings.read(BrokerArguments.parse("-c", file.toString())));
    }

    @Test
    void keysOfAccessAndProgramsShowOnlyPlainValues() {
        List<String> lines = settings.text().lines().toList();

        assertEquals(
                List.of(), lines.stream().filter(line -> line.contains("hush")).toList());
        assertTrue(
                lines.containsAll(List.of(
                        "fileReservedTime=96",
                        "controllerAddr=127.0.0.1:9877",
                        "authenticationEnabled=false",
                        "# roleChangeCommand=(not shown)")),
                settings::text);
    }

    @Test
    void theSecretsInsideCredentialsAreKnownButNotTheUsers() {
        assertTrue(settings.secrets()
                .containsAll(List.of("hush-inner", "hush-admin", "Authorization:hush-header", "hush-plugin")));
        assertFalse(settings.secrets().contains("broker"));
        assertTrue(settings.secrets().stream().allMatch(secret -> secret.length() > 5), "no ordinary value is masked");
    }
}
