package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VirtualIpSetupTest {
    private static final String VIRTUAL_IP = "192.0.2.100";

    @TempDir
    Path programs;

    @Test
    void eachMissingProgramIsNamedWithItsPackage() throws IOException {
        assertErrors(conf(), "install iproute2", "install iputils-arping");
        install("ip");
        Files.createFile(programs.resolve("arping")); // not executable
        assertErrors(conf(), "install iputils-arping");
        install("arping");
        assertErrors(conf());
    }

    @Test
    void withoutAVirtualIpNothingIsRequired() {
        assertErrors(conf("masterAddress", "", "bindAddress", "192.0.2.1"));
    }

    @Test
    void theBrokerMustListenOnAllAddressesAndHaveOneOfItsOwn() throws IOException {
        install("ip");
        install("arping");
        assertErrors(conf("bindAddress", "192.0.2.1"), "remove bindAddress");
        assertErrors(conf("bindAddress", VIRTUAL_IP), "remove bindAddress");
        assertErrors(conf("brokerIP1", VIRTUAL_IP), "set brokerIP1");
        assertErrors(conf("bindAddress", "0.0.0.0", "brokerIP1", "192.0.2.1"));
        assertErrors(conf("bindAddress", "::"));
    }

    @Test
    void aGuessedVirtualIpGivesWayToTheOtherAddressOfItsInterface() {
        Properties conf = conf();

        List<String> notices = VirtualIpSetup.replaceGuess(conf, VIRTUAL_IP, ip -> List.of(ip, "192.0.2.1"));

        assertEquals(conf("brokerIP1", "192.0.2.1", "brokerIP2", "192.0.2.1"), conf);
        assertEquals(2, notices.size(), notices.toString());
    }

    @Test
    void aGuessedReplicationAddressGivesWayToBrokerIp1() {
        Properties conf = conf("brokerIP1", "192.0.2.1");

        VirtualIpSetup.replaceGuess(conf, VIRTUAL_IP);

        assertEquals(conf("brokerIP1", "192.0.2.1", "brokerIP2", "192.0.2.1"), conf);
    }

    @Test
    void configuredAddressesAndOtherGuessesStay() {
        Properties configured = conf("brokerIP1", "192.0.2.1", "brokerIP2", "198.51.100.1");
        assertEquals(List.of(), VirtualIpSetup.replaceGuess(configured, VIRTUAL_IP));
        assertEquals("198.51.100.1", configured.getProperty("brokerIP2"));

        Properties guessed = conf();
        assertEquals(List.of(), VirtualIpSetup.replaceGuess(guessed, "192.0.2.1"));
        assertEquals(conf(), guessed);
    }

    @Test
    void withoutExactlyOneOtherAddressBrokerIp1IsRequired() {
        for (List<String> addresses : List.of(List.of(VIRTUAL_IP), List.of(VIRTUAL_IP, "192.0.2.1", "192.0.2.2"))) {
            IllegalArgumentException rejected = assertThrows(
                    IllegalArgumentException.class,
                    () -> VirtualIpSetup.replaceGuess(conf(), VIRTUAL_IP, ip -> addresses));
            assertTrue(rejected.getMessage().contains("set brokerIP1"), rejected.getMessage());
        }
    }

    private void assertErrors(Properties conf, String... parts) {
        List<String> errors = VirtualIpSetup.errors(conf, programs.resolve("missing") + ":" + programs);
        assertEquals(parts.length, errors.size(), errors.toString());
        for (int i = 0; i < parts.length; i++) {
            assertTrue(errors.get(i).contains(parts[i]), errors.toString());
        }
    }

    private void install(String program) throws IOException {
        assertTrue(Files.writeString(programs.resolve(program), "").toFile().setExecutable(true));
    }

    private static Properties conf(String... keysAndValues) {
        Properties conf = new Properties();
        conf.setProperty("masterAddress", VIRTUAL_IP);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            conf.setProperty(keysAndValues[i], keysAndValues[i + 1]);
        }
        return conf;
    }
}
