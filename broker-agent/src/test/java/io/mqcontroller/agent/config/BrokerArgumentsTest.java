package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.config.BrokerArguments.Print;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BrokerArgumentsTest {
    private static final Path FILE = Path.of("/etc/broker.conf");

    @Test
    void theFileIsTakenInAllFormsOfRocketMq() {
        for (List<String> form : List.of(
                List.of("-c", "/etc/broker.conf"),
                List.of("-c/etc/broker.conf"),
                List.of("--configFile", "/etc/broker.conf"),
                List.of("--configFile=/etc/broker.conf"))) {
            assertEquals(
                    new BrokerArguments(
                            Optional.of(FILE),
                            "",
                            Optional.empty(),
                            false,
                            false,
                            Optional.empty(),
                            false,
                            false,
                            List.of()),
                    BrokerArguments.parse(form.toArray(String[]::new)),
                    form.toString());
        }
    }

    @Test
    void nameServersAndPrintingAreOptions() {
        assertEquals(
                new BrokerArguments(
                        Optional.of(FILE),
                        "a:9876;b:9876",
                        Optional.of(Print.ALL),
                        false,
                        false,
                        Optional.empty(),
                        false,
                        false,
                        List.of()),
                BrokerArguments.parse("-p", "-na:9876;b:9876", "-c", "/etc/broker.conf"));
        assertEquals(
                Optional.of(Print.IMPORTANT),
                BrokerArguments.parse("-c/etc/broker.conf", "-m").print());
    }

    @Test
    void aProxyIsAskedForAsOfRocketMq() {
        for (String file : List.of("-pc/etc/proxy.json", "--proxyConfigPath=/etc/proxy.json")) {
            assertEquals(
                    new BrokerArguments(
                            Optional.of(FILE),
                            "",
                            Optional.empty(),
                            false,
                            true,
                            Optional.of(Path.of("/etc/proxy.json")),
                            false,
                            false,
                            List.of()),
                    BrokerArguments.parse("-c/etc/broker.conf", "--enable-proxy", file));
        }
    }

    @Test
    void aCheckNeedsNoFileAndPrintsNoKeys() {
        assertEquals(
                new BrokerArguments(
                        Optional.empty(), "", Optional.empty(), true, false, Optional.empty(), false, false, List.of()),
                BrokerArguments.parse("--check"));
        assertEquals(
                Optional.of(FILE),
                BrokerArguments.parse("--check", "-c/etc/broker.conf").file());
        assertRefused("usage: mqbroker", "-c", "x", "--check", "-p");
    }

    @Test
    void aResetNeedsAFileAndDoesNothingElse() {
        assertFalse(BrokerArguments.parse("-cx", "--reset-store").starts());
        assertRefused("usage: mqbroker", "--reset-store");
        assertFalse(BrokerArguments.parse("-cx", "--pad-queues").starts());
        assertRefused("usage: mqbroker", "-cx", "--pad-queues", "--reset-store");
        assertRefused("usage: mqbroker", "-cx", "--reset-store", "--check");
        assertRefused("usage: mqbroker", "-cx", "--reset-store", "-p");
    }

    @Test
    void aSettingOnTheCommandLineIsIgnoredWithANoticeThatOmitsItsValue() {
        BrokerArguments arguments = BrokerArguments.parse("-n", "a:9876", "autoCreateTopicEnable=true", "-c", "/a=b");

        assertEquals(Optional.of(Path.of("/a=b")), arguments.file());
        assertEquals(
                List.of(
                        "autoCreateTopicEnable has no effect on the command line, as with RocketMQ's launcher; set it in the file given with -c"),
                arguments.notices());
        assertRefused("--port=1 is not an option", "-c", "x", "--port=1");
        assertRefused("broker.conf is not an option", "broker.conf");
    }

    @Test
    void whatIsMissingOrUnknownIsNamed() {
        assertRefused("usage: mqbroker", "-n", "a:9876");
        assertRefused("-c needs a value", "-c");
        assertRefused("--port is not an option", "-c", "x", "--port");
    }

    private static void assertRefused(String words, String... args) {
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> BrokerArguments.parse(args));
        assertTrue(refusal.getMessage().contains(words), refusal.getMessage());
    }
}
