package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.mqctl.MqctlRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code mqctl security update} on the directory of {@code mqctl security init}. */
@NullMarked
@Tag("extended")
class SecurityUpdateTest {

    private final Path home;
    private final Path secured;

    SecurityUpdateTest(@TempDir Path home) {
        this.home = home;
        secured = home.resolve("secured");
    }

    @BeforeEach
    void init() throws IOException {
        setPeers("n0-10.0.0.1:9877");
        Files.writeString(home.resolve("a.conf"), "brokerName=a\n");
        assertEquals(0, run("init", "--days=10").exitCode());
    }

    @Test
    void aSecondRunChangesNothingAndNeedsNoCa() throws IOException {
        Files.move(secured.resolve("ca"), home.resolve("offline"));
        Map<Path, String> before = files();

        MqctlRun again = run("update", "--days=10");

        assertTrue(again.text().contains("is up to date"), again.text());
        assertEquals(before, files());
        assertTrue(run("update", "--operator=bob").text().contains("where you keep it offline"));
        assertEquals(before, files());
    }

    @Test
    void theSampleSecretIsNotPassedOn() throws IOException {
        String conf = "group-DefaultCluster-a/broker.conf";
        Files.writeString(
                secured.resolve(conf), text(conf).replaceFirst("\"secretKey\":\"\\w+\"", "\"secretKey\":\"12345678\""));
        Map<Path, String> before = files();

        MqctlRun update = run("update", "--operator=bob");

        assertNotEquals(0, update.exitCode());
        assertTrue(update.text().contains("which is public"), update.text());
        assertEquals(before, files());
    }

    @Test
    void aNewControllerJoinsWithTheSameUsers() throws Exception {
        Files.writeString(
                secured.resolve("controller-n0/users"), "carol reader a-long-random-text\n", StandardOpenOption.APPEND);
        Map<Path, String> before = files();
        setPeers("n0-10.0.0.1:9877;n1-10.0.0.2:9877");

        assertEquals(0, run("update", "--days=10").exitCode());

        assertEquals(text("controller-n0/users"), text("controller-n1/users"));
        assertTrue(text("controller-n1/users").matches("admin operator \\w+\ncarol reader .*\n"));
        assertTrue(text("controller-n1/controller.conf").contains("controllerInitialClusterState=existing"));
        assertFalse(text("controller-n0/controller.conf").contains("existing"));
        assertEquals(
                text("controller-n0/tls.properties").replace("-n0/", "-n1/"), text("controller-n1/tls.properties"));
        ConfigLoader.load(Optional.of(secured.resolve("controller-n1/controller.conf")), Map.of(), "/nowhere");
        before.remove(secured.resolve("controller-n0/controller.conf"));
        before.remove(secured.resolve("group-DefaultCluster-a/broker.conf"));
        assertTrue(text("group-DefaultCluster-a/broker.conf").contains("controllerAddr=10.0.0.1:9877;10.0.0.2:9877"));
        assertTrue(files().entrySet().containsAll(before.entrySet()));
        assertTrue(run("update", "--days=10").text().contains("is up to date"));
    }

    @Test
    void certificatesThatExpireSoonAreRenewedAndSecretsStay() throws IOException {
        String certificate = text("group-DefaultCluster-a/cert.pem");
        String conf = text("group-DefaultCluster-a/broker.conf");

        assertEquals(0, run("update", "--operator=bob").exitCode());

        assertNotEquals(certificate, text("group-DefaultCluster-a/cert.pem"));
        assertEquals(conf, text("group-DefaultCluster-a/broker.conf"));
        assertEquals(text("operator-admin/tools.yml"), text("operator-bob/tools.yml"));
        assertTrue(text("controller-n0/users").contains("bob operator " + text("operator-bob/secret")));
    }

    @Test
    void aNewClusterRequiresTlsAndAnExistingOneKeepsItsMode() throws IOException {
        addGroupAndAssertTls("b", true);

        assertEquals(
                0,
                run("update", "--days=10", "--no-require-tls", "--broker=" + template("a"))
                        .exitCode());
        addGroupAndAssertTls("c", false);
    }

    @ParameterizedTest
    @CsvSource({"init,--days=10,true", "init,--require-tls,true", "init,--no-require-tls,false", "update,--days=10,true"
    })
    void onlyAnOptionLetsANewDirectoryAcceptPlaintext(String command, String option, boolean required)
            throws IOException {
        Files.move(secured, home.resolve("another-cluster"));

        assertEquals(0, run(command, option).exitCode());

        assertEquals(required, text("namesrv/namesrv.env").contains("enforcing"));
        assertEquals(required, text("group-DefaultCluster-a/broker.env").contains("enforcing"));
    }

    private void addGroupAndAssertTls(String group, boolean required) throws IOException {
        assertTrue(run("update", "--days=10").text().contains("is up to date"));
        Files.writeString(home.resolve("a.conf"), "brokerName=" + group + "\n");
        assertEquals(0, run("add-group").exitCode());

        String expected = required
                ? "JAVA_OPT_EXT=\".* -Dtls.server.mode=enforcing\"\n"
                : "JAVA_OPT_EXT=-Dtls.config.file=\\S+\n";
        for (String file : List.of(
                "namesrv/namesrv.env",
                "group-DefaultCluster-a/broker.env",
                "group-DefaultCluster-" + group + "/broker.env")) {
            assertTrue(text(file).matches(expected), text(file));
        }
    }

    private Path template(String group) throws IOException {
        return Files.writeString(home.resolve("other.conf"), "brokerName=" + group + "\n");
    }

    @Test
    void aNewClusterEnforcesReplicationTlsAndAnExistingOneKeepsItsMode() throws IOException {
        Path generated = secured.resolve("group-DefaultCluster-a/broker.conf");
        assertTrue(Files.readString(generated).contains("replicationTls=enforcing\n"));

        Files.writeString(generated, Files.readString(generated).replace("replicationTls=enforcing\n", ""));
        assertTrue(run("update", "--days=10").text().contains("is up to date"));
        Files.writeString(home.resolve("a.conf"), "brokerName=b\n");
        assertEquals(0, run("add-group").exitCode());
        assertFalse(text("group-DefaultCluster-b/broker.conf").contains("replicationTls"));

        Files.writeString(home.resolve("a.conf"), "brokerName=a\nreplicationTls=enforcing\n");
        Map<Path, String> before = files();
        assertTrue(run("update").text().contains("cannot check whether replicationTls = enforcing"));
        assertEquals(before, files());
    }

    private void setPeers(String peers) throws IOException {
        Files.write(
                home.resolve("c.conf"),
                List.of("controllerDLegerGroup=c", "controllerDLegerSelfId=n0", "controllerDLegerPeers=" + peers));
    }

    private MqctlRun run(String command, String... options) {
        List<Object> words = new ArrayList<>(List.of(
                "security",
                command,
                "-c",
                home.resolve("c.conf"),
                "--broker",
                home.resolve("a.conf"),
                "--out",
                secured));
        words.addAll(List.of(options));
        return MqctlRun.of(home, words.toArray());
    }

    private String text(String file) throws IOException {
        return Files.readString(secured.resolve(file));
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(secured)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }
}
