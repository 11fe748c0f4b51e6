package io.mqcontroller.controller.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.config.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that neither the controller's nor the broker's reader of configuration files shows a secret, or reads a file of any size. */
class SecretsInMessagesTest {
    @TempDir
    Path folder;

    /** Ordinary errors in the lines of secrets. */
    static Stream<String> linesWithSecrets() {
        String inner = "innerClientAuthenticationCredentials={\"accessKey\":\"a\",\"secretKey\":\"";
        return Stream.of(
                inner + "HIDDEN-old\"}\n" + inner + "HIDDEN-new\"}",
                inner + "HIDDEN}",
                inner + "\nHIDDEN\"}",
                "initAuthenticatonUsr={\"password\":\"HIDDEN-1\"}\ninitAuthenticatonUsr={\"password\":\"HIDDEN-2\"}",
                "tls.server.keyPasword=HIDDEN-1\ntls.server.keyPasword=HIDDEN-2",
                "tls.server.keyPassword=\nHIDDEN",
                "tls.server.keyPassword：HIDDEN",
                "listenPort=1\\\n" + inner + "HIDDEN\"}");
    }

    @ParameterizedTest
    @MethodSource("linesWithSecrets")
    void noErrorInALineShowsItsSecret(String lines) throws IOException {
        String controller =
                "controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-127.0.0.1:9877\ncontrollerDLegerSelfId=n0\n";
        String said = saidByController(file(controller + lines.replace("listenPort", "httpListenPort")))
                + saidByBroker(file(lines));
        assertFalse(said.contains("HIDDEN"), said);
    }

    @Test
    void aFileOverTheLimitIsRejectedInOneSentence() throws IOException {
        Path file = file("#".repeat(ConfigFile.MAX_BYTES + 1));
        String expected = file
                + ": is larger than 1 MiB, the limit for a configuration file; check that the path names the right file";
        assertTrue(saidByController(file).contains(expected), saidByController(file));
        assertEquals(expected, saidByBroker(file));
        assertEquals("[]", saidByBroker(file("#".repeat(ConfigFile.MAX_BYTES))));
    }

    @Test
    void theSampleSecretIsRejectedUnderAnyName() throws IOException {
        String said = saidByController(
                file("innerClientAuthenticationCredentials={\"accessKey\":\"mine\",\"secretKey\":\"12345678\"}"));
        assertTrue(said.contains("which is public") && !said.contains("12345678"), said);
    }

    private static String saidByController(Path file) {
        try {
            ConfigLoader.Loaded loaded = ConfigLoader.load(Optional.of(file), Map.of(), "/nowhere");
            return loaded.notices() + " " + loaded.live().shown();
        } catch (InvalidConfigException e) {
            return e.getMessage();
        }
    }

    private String saidByBroker(Path file) {
        try {
            return BrokerConf.read(
                            file, Set.of("listenPort", "innerClientAuthenticationCredentials"), folder.toString())
                    .notices()
                    .toString();
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("some.conf"), text);
    }
}
