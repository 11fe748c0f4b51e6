package io.mqcontroller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The systemd units and the Debian package agree with {@code docs/security.md} about who can read secrets. */
class ServiceFilesTest {
    /** Shell functions take the place of everything that would change this machine. */
    private static final String WITHOUT_SIDE_EFFECTS = """
            getent() { :; }
            useradd() { :; }
            systemctl() { :; }
            deb_systemd_helper() { :; }
            deb_systemd_invoke() { :; }
            dpkg_statoverride() { false; }
            chown() { echo "chown $1"; }
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "mqcontroller, mqcontroller",
        "mqcontroller-backup, mqcontroller",
        "mqbroker, mqbroker",
        "mqnamesrv, mqnamesrv"
    })
    void eachUnitRunsAsTheDocumentedUser(String unit, String user) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../conf/systemd", unit + ".service"));
        assertTrue(lines.containsAll(List.of("User=" + user, "ProtectSystem=strict")), lines::toString);
        assertFalse(lines.contains("DynamicUser=yes"), "systemd cannot move a mounted state directory");
        assertTrue(Files.readString(Path.of("../docs/security.md")).contains("| `" + user + "`"), user);
    }

    @ParameterizedTest
    @CsvSource({
        "'', httpListenPort=9880, rw-r-----, chown root:mqcontroller",
        "0.2.0, httpListenPort=9880, rw-r--r--, ''",
        "0.2.0, tls.server.keyPassword=x, rw-r--r--, Every user can read the secrets"
    })
    void thePackageProtectsANewConfigurationAndWarnsOfAnOldOne(
            String upgradedFrom, String line, String mode, String output) throws Exception {
        Path conf = Files.writeString(folder.resolve("controller.conf"), line + "\n");
        Files.setPosixFilePermissions(conf, PosixFilePermissions.fromString("rw-r--r--"));
        String script = WITHOUT_SIDE_EFFECTS
                + Files.readString(Path.of("../archive/src/deb/control/postinst"))
                        .replace("/etc/mqcontroller/controller.conf", conf.toString())
                        .replace("deb-systemd-", "deb_systemd_")
                        .replace("dpkg-statoverride", "dpkg_statoverride");
        Process process = new ProcessBuilder("sh", "-c", script, "postinst", "configure", upgradedFrom)
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        assertTrue(output.isEmpty() ? printed.isEmpty() : printed.startsWith(output), printed);
        assertEquals(mode, PosixFilePermissions.toString(Files.getPosixFilePermissions(conf)));
    }
}
