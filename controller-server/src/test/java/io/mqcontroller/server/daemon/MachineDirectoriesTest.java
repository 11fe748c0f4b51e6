package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.MqctlRun;
import io.mqcontroller.shared.config.ConfigFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code mqctl security init} and {@code update} with {@code --machines}. */
@NullMarked
@Tag("extended")
class MachineDirectoriesTest {
    private static final String PEERS = "n0-10.0.0.1:9877;n1-10.0.0.2:9877;n2-10.0.0.3:9877";
    private static final String THREE = """
            # The advised layout.
            10.0.0.1 zone=a namesrv broker=orders
            10.0.0.2 zone=b namesrv broker=orders  # rack 7
            10.0.0.3 zone=c namesrv broker=orders
            """;

    private final Path home;
    private final Path secured;

    MachineDirectoriesTest(@TempDir Path home) {
        this.home = home;
        secured = home.resolve("secured");
    }

    @Test
    void aMachineGetsItsOwnFilesAndNoOtherSecret() throws Exception {
        succeed("init", PEERS, THREE + "10.0.0.4 broker=billing\n");

        Map<String, String> broker = conf("10.0.0.2", "broker");
        assertEquals("orders", broker.get("brokerName"));
        assertEquals("10.0.0.2", broker.get("brokerIP1"));
        assertEquals("b", broker.get("brokerZone"));
        assertEquals("10.0.0.1:9876;10.0.0.2:9876;10.0.0.3:9876", broker.get("namesrvAddr"));
        assertEquals("enforcing", broker.get("replicationTls"));
        assertEquals("n0:a;n1:b;n2:c", conf("10.0.0.2", "controller").get("controllerZones"));
        ControllerConfig controller = controller("10.0.0.2");
        assertEquals("n1", controller.self().value());
        assertEquals(Path.of("/var/lib/mqcontroller"), controller.store());
        assertFalse(controller.joins());

        assertEquals(List.of("controller-n1", "group-DefaultCluster-orders", "namesrv"), keysOn("machines/10.0.0.2"));
        assertEquals(List.of("group-DefaultCluster-billing"), keysOn("machines/10.0.0.4"));
        assertEquals(List.of("operator-admin"), keysOn("workstations/admin"));
        String operatorSecret =
                Files.readString(secured.resolve("operator-admin/secret")).strip();
        assertFalse(files("machines/10.0.0.4").toString().contains(operatorSecret));
        assertEquals("rwx------", modeOf("machines/10.0.0.4"));
        assertEquals("rwx------", modeOf("machines/10.0.0.4/install"));
        assertEquals("rw-------", modeOf("machines/10.0.0.4/files/broker.conf"));

        Files.move(secured.resolve("ca"), home.resolve("offline"));
        assertTrue(succeed("update", PEERS, THREE + "10.0.0.4 broker=billing\n").contains("is up to date"));
    }

    @Test
    void aReplacementJoinsAndTheSurvivorsDifferOnlyInAddresses() throws Exception {
        succeed("init", PEERS, THREE);
        Map<String, String> before = files("machines/10.0.0.1");

        String output =
                succeed("update", PEERS.replace("n2-10.0.0.3", "n3-10.0.0.4"), THREE.replace("10.0.0.3", "10.0.0.4"));

        assertTrue(output.contains("machines/10.0.0.4"), output);
        assertFalse(Files.exists(secured.resolve("machines/10.0.0.3")));
        assertTrue(controller("10.0.0.4").joins());
        assertFalse(controller("10.0.0.1").joins());
        Map<String, String> after = files("machines/10.0.0.1");
        for (Map<String, String> files : List.of(before, after)) {
            files.replaceAll(
                    (_, text) -> text.replaceAll("(?m)^(controller(Addr|DLegerPeers|Zones)|namesrvAddr)=.*", ""));
        }
        assertEquals(before, after);
    }

    @Test
    void aMachineLosesTheSecretsOfItsFormerGroupButKeepsOtherFiles() throws IOException {
        succeed("init", PEERS, THREE + "10.0.0.4 broker=billing\n");
        Path archive = Files.createFile(secured.resolve("machines/10.0.0.4/release.tar.gz"));

        succeed("update", PEERS, THREE + "10.0.0.4 broker=audit\n");

        assertEquals(List.of("group-DefaultCluster-audit"), keysOn("machines/10.0.0.4"));
        assertTrue(Files.exists(archive));
    }

    @Test
    void renewalChangesOnlyCertificatesAndKeys() throws IOException {
        succeed("init", PEERS, THREE);
        Map<String, String> before = files("machines/10.0.0.1");

        succeed("update", PEERS, THREE, "--renew");

        files("machines/10.0.0.1")
                .forEach((name, text) ->
                        assertEquals(name.matches(".*/(cert|key)\\.pem"), !text.equals(before.get(name)), name));
    }

    @Test
    void wordsChooseSettingsDirectoriesAndOperators() throws IOException {
        succeed("init", PEERS, THREE + """
                * operators=bob broker-java-opts="-Xmx1g -Dx=\\"$(a)\\\\" broker.killFrozenBroker= sysctl.vm.swappiness=
                10.0.0.1 broker2=billing broker-dir=/data/a broker2.storePathCommitLog=/logs/b namesrv.listenPort=9000
                """, "--operator=admin", "--operator=bob");

        Map<String, String> files = files("machines/10.0.0.1");
        List<String> manifest = files.getOrDefault("manifest", "").lines().toList();
        assertTrue(
                manifest.containsAll(List.of(
                        "mqbroker java-opts -Xmx1g -Dx=\"$(a)\\",
                        "mqbroker directory /data/a",
                        "mqbroker2 directory /var/lib/rocketmq2",
                        "mqbroker2 directory /logs/b",
                        "mqbroker2 port 10922")),
                manifest::toString);
        assertEquals("/data/a/store", conf("10.0.0.1", "broker").get("storePathRootDir"));
        assertEquals("10921", conf("10.0.0.1", "broker2").get("listenPort"));
        assertEquals("billing", conf("10.0.0.1", "broker2").get("brokerName"));
        assertNull(conf("10.0.0.2", "broker").get("killFrozenBroker"));
        assertEquals(
                "10.0.0.1:9000;10.0.0.2:9876;10.0.0.3:9876",
                conf("10.0.0.2", "broker").get("namesrvAddr"));
        assertTrue(files.getOrDefault("units/mqbroker2.service", "").contains("/etc/mqcontroller/broker2.env"));
        assertFalse(files.getOrDefault("sysctl.conf", "swappiness").contains("swappiness"));
        assertTrue(files.getOrDefault("files/controller-n0/users", "").matches("#!revoked admin\nbob operator \\w+\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void theListIsReadAsPeopleSaveIt(String charset) throws IOException {
        succeed("init", PEERS, THREE, "--operator=admin", "--operator=bob");
        String saved = "\uFEFF# 机房\r\n10.0.0.1\tzone=a\tnamesrv broker=orders\u00A0\r\n\r\n"
                + "10.0.0.2\u3000zone=b broker=orders\u3000namesrv\r\n"
                + "* operators=\"admin, bob\"\r\n10.0.0.3 zone=c namesrv broker=orders\u200B";

        MqctlRun update = run("update", PEERS, saved.getBytes(charset));

        assertTrue(update.text().contains("is up to date"), update.text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "../up broker=a | line 5: a line must begin with a machine's address",
                "10.0.0.1 broker=a | 10.0.0.1 has broker twice",
                "10.0.0.4 brokers=a | brokers is not a key",
                "10.0.0.4 broker | broker needs a value",
                "* broker-java-opts=-Xms1g -Xmx1g | has no quotes",
                "* broker-java-opts=\"-Xms1g | a quote is misplaced",
                "* broker-java-opts='-Xmx1g' | single or curly quotes",
                "10.0.0.4 broker=“a” | single or curly quotes",
                "10.0.0.4 broker=a,b | takes one group",
                "10.0.0.4 broker=a#rack | takes one group",
                "10.0.0.4 zone=a | it runs nothing",
                "10.0.0.4 broker=a zone=a;b | a zone has",
                "10.0.0.1 broker2=orders | would both use the certificate",
                "10.0.0.1 broker2=b broker2.listenPort=10913 | would both use port 10911",
                "10.0.0.1 broker2=b broker.storePathCommitLog=/logs | would both use /logs",
                "* broker-dir=data | cannot use the path",
                "* java-home=/opt/$(java) | cannot use the path",
                "* broker.storePathEpochFile=/epochs | cannot use the path",
                "* broker.listenPort=many | must be a port number",
                "* broker.authenticationEnabled=false | this command decides authenticationEnabled",
                "* controller.tls.enable=false | this command decides tls.enable",
            })
    void aWrongLineIsRejectedBeforeAnythingIsWritten(String line, String expected) throws IOException {
        assertRejected(run("init", PEERS, THREE + line), expected);
    }

    @Test
    void theMachinesMustFitTheOtherInput() throws IOException {
        assertRejected(run("init", PEERS + ";n3-10.0.0.9:9877", THREE), "n3 is on 10.0.0.9");
        assertRejected(run("init", PEERS + ";n3-10.0.0.3:9878", THREE), "two controllers");
        assertRejected(run("init", PEERS, THREE.replace("namesrv", "")), "has no name server");
        assertRejected(run("init", PEERS, THREE, "--install-dir=/etc/other"), "omit --install-dir");
    }

    @Test
    void filesForAnotherInstallDirectoryAreRejected() throws IOException {
        succeed("init", PEERS, THREE);
        Path settings = secured.resolve("namesrv/tls.properties");
        Files.writeString(settings, Files.readString(settings).replace("/etc/mqcontroller/", "/srv/tls/"));

        MqctlRun update = run("update", PEERS, THREE);

        assertEquals(4, update.exitCode(), update.text());
        assertTrue(update.text().contains("correct its paths"), update.text());
    }

    private void assertRejected(MqctlRun run, String expected) {
        assertEquals(2, run.exitCode(), run.text());
        assertTrue(run.text().contains(expected), run.text());
        assertFalse(Files.exists(secured));
    }

    private String succeed(String command, String peers, String machines, String... options) throws IOException {
        MqctlRun run = run(command, peers, machines, options);
        assertEquals(0, run.exitCode(), run.text());
        return run.text();
    }

    private MqctlRun run(String command, String peers, String machines, String... options) throws IOException {
        return run(command, peers, machines.getBytes(StandardCharsets.UTF_8), options);
    }

    private MqctlRun run(String command, String peers, byte[] machines, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "security",
                command,
                "--config="
                        + Files.writeString(
                                home.resolve("controller.conf"),
                                "controllerDLegerGroup=group1\ncontrollerDLegerPeers=" + peers + "\n"),
                "--machines=" + Files.write(home.resolve("machines"), machines),
                "--broker=../conf/broker-safe.conf",
                "--out=" + secured));
        arguments.addAll(List.of(options));
        return MqctlRun.of(home, arguments.toArray());
    }

    private Path fileOf(String host, String service) {
        return secured.resolve("machines/" + host + "/files/" + service + ".conf");
    }

    private Map<String, String> conf(String host, String service) throws IOException {
        return ConfigFile.read(fileOf(host, service)).values();
    }

    private ControllerConfig controller(String host) throws Exception {
        return ConfigLoader.loadWithoutTls(fileOf(host, "controller"), Map.of(), "/nowhere");
    }

    private List<String> keysOn(String directory) throws IOException {
        return files(directory).entrySet().stream()
                .filter(file -> file.getValue().contains("PRIVATE KEY"))
                .map(file -> file.getKey().replaceAll("^files/|/key.pem$", ""))
                .toList();
    }

    private String modeOf(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(secured.resolve(name)));
    }

    private Map<String, String> files(String directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(secured.resolve(directory))) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(secured.resolve(directory).relativize(path).toString(), Files.readString(path));
            }
        }
        assertNotEquals(Map.of(), files);
        return files;
    }
}
