package io.mqcontroller.mqctl.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.mqctl.MqctlRun;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.config.ConfigFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the files that {@code mqctl security} writes, without starting them. */
class SecurityFilesTest {
    @TempDir
    Path folder;

    @Test
    void commentsStayWithTheirKeys() throws IOException {
        write("init", "# The group.\nbrokerName = a\n\n# Differs.\nbrokerIP1 = \"h\" # for clients\n");

        String written = Files.readString(out("group-DefaultCluster-a/broker.conf"));
        assertTrue(written.contains("# The group.\nbrokerName=a\n\n# Differs.\n# for clients\nbrokerIP1=h\n"), written);
    }

    @Test
    void aFileThatRocketMqHasRewrittenKeepsItsMeaning() throws IOException {
        String generated =
                IntStream.range(0, 400).mapToObj(i -> "key" + i + "=0\n").collect(Collectors.joining());
        write("init", generated + "brokerName=a\nallAckInSyncStateSet=false\nflushDiskType = ASYNC_FLUSH\n");

        Properties read = BrokerConf.read(out("group-DefaultCluster-a/broker.conf"), Set.of())
                .properties();
        assertEquals("ASYNC_FLUSH", read.getProperty("flushDiskType"));
        assertFalse(read.containsKey("allAckInSyncStateSet"));
    }

    @Test
    void anEmptyClusterNameBecomesThatOfTheCertificate() throws IOException {
        write("init", "brokerClusterName =\nbrokerName=a\n");

        assertEquals("DefaultCluster", brokerConf("DefaultCluster-a").get("brokerClusterName"));
    }

    @Test
    void nonAsciiGroupsGetDistinctDirectories() throws IOException {
        write("init", "brokerClusterName=东\nbrokerName=a\n");
        write("add-group", "brokerClusterName=西\nbrokerName=a\n");

        assertEquals("东", brokerConf("u4e1c-a").get("brokerClusterName"));
        assertEquals("西", brokerConf("u897f-a").get("brokerClusterName"));
    }

    @Test
    void renewalIncludesNonAsciiNames() throws IOException {
        assumeTrue(Charset.defaultCharset().newEncoder().canEncode("张"), "file names are ASCII in this locale");
        Path conf = controllerConf();
        MqctlRun.of(folder, "cert", "create", "-c", conf, "--out", out(""), "--operator", "张+三");
        String before = Files.readString(out("operator-张+三/cert.pem"));

        MqctlRun renew = MqctlRun.of(folder, "cert", "renew", "-c", conf, "--out", out(""));

        assertNotEquals(before, Files.readString(out("operator-张+三/cert.pem")), renew.text());
        assertFalse(Files.exists(out("operator-admin")));
    }

    @Test
    void aRenewalNamesTheFilesToReplace() throws IOException {
        Path conf = controllerConf();
        String created = MqctlRun.of(folder, "cert", "create", "-c", conf, "--out", out(""))
                .text();
        String renewed = MqctlRun.of(folder, "cert", "renew", "-c", conf, "--out", out(""))
                .text();

        assertTrue(created.contains("tls.config.file") && !created.contains("restart"), created);
        assertTrue(renewed.contains("Replace cert.pem and key.pem") && renewed.contains("without a restart"), renewed);
    }

    @Test
    void aFurtherGroupGetsTheSameCaSecretsAndPaths() throws IOException {
        write("init", "brokerName=a\n");
        String certificate = Files.readString(out("group-DefaultCluster-a/cert.pem"));

        write("add-group", "brokerName=b\n");

        for (String file : List.of("broker.conf", "broker.env", "tls.properties", "ca.pem")) {
            String first = Files.readString(out("group-DefaultCluster-a/" + file));
            assertEquals(
                    first.replace("Cluster-a", "Cluster-b").replace("brokerName=a", "brokerName=b"),
                    Files.readString(out("group-DefaultCluster-b/" + file)));
        }
        assertEquals(certificate, Files.readString(out("group-DefaultCluster-a/cert.pem")));
    }

    @Test
    void aFurtherGroupNeedsANewNameAndUnambiguousSecrets() throws IOException {
        assertRejected("b", "has no group");
        write("init", "brokerName=a\n");
        assertRejected("a", "already exists");
        write("add-group", "brokerName=b\n");
        Path rotated = out("group-DefaultCluster-b/broker.conf");
        Files.writeString(rotated, Files.readString(rotated).replace("\"inner\"", "\"inner2\""));
        assertRejected("c", "different security settings");
        assertFalse(Files.exists(out("group-DefaultCluster-c")));
    }

    private void assertRejected(String group, String reason) throws IOException {
        MqctlRun run = security("add-group", "brokerName=" + group);
        assertTrue(run.exitCode() != 0 && run.text().contains(reason), run.text());
    }

    private void write(String command, String brokerConf) throws IOException {
        MqctlRun run = security(command, brokerConf);
        assertEquals(0, run.exitCode(), run.text());
    }

    private MqctlRun security(String command, String brokerConf) throws IOException {
        Path broker = Files.writeString(folder.resolve("broker.conf"), brokerConf);
        return MqctlRun.of(
                folder,
                "security",
                command,
                "-c",
                controllerConf(),
                "--broker",
                broker,
                "--out",
                out(""),
                "--install-dir",
                "/etc/mqcontroller");
    }

    private Path controllerConf() throws IOException {
        return Files.writeString(
                folder.resolve("controller.conf"),
                "controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-127.0.0.1:9877\ncontrollerDLegerSelfId=n0\n");
    }

    private Map<String, String> brokerConf(String group) throws IOException {
        return ConfigFile.read(out("group-" + group + "/broker.conf")).values();
    }

    private Path out(String file) {
        return folder.resolve("secured").resolve(file);
    }
}
