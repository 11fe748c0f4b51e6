package io.mqcontroller.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates and keys as {@code openssl} writes them, in all the ways that people's instructions have. */
@Tag("extended")
class CertifiedKeyTest {
    @TempDir
    Path folder;

    private void openssl(String arguments) throws IOException, InterruptedException {
        Openssl.run(folder, arguments);
    }

    private CertifiedKey read(String key, String password) throws IOException {
        return CertifiedKey.read(
                folder.resolve("cert.pem"),
                folder.resolve(key),
                Optional.of(password).filter(text -> !text.isEmpty()));
    }

    /** The second conversion is that of RocketMQ's instructions. */
    @ParameterizedTest
    @CsvSource({
        "rsa:2048,                                    pkey -in key.pem -traditional -out other.pem,''",
        "rsa:2048,                                    pkcs8 -topk8 -in key.pem -out other.pem -v1 PBE-SHA1-RC4-128 -provider"
                + " legacy -provider default -passout pass:geheim,geheim",
        "rsa:2048,                                    pkcs8 -topk8 -in key.pem -out other.pem -passout pass:geheim,geheim",
        "ec -pkeyopt ec_paramgen_curve:prime256v1,    pkey -in key.pem -traditional -out other.pem,''",
        "ec -pkeyopt ec_paramgen_curve:prime256v1,    pkey -in key.pem -out other.pem,''"
    })
    void everyFormOfAKeyIsRead(String kind, String conversion, String password) throws Exception {
        openssl("req -x509 -newkey " + kind + " -nodes -keyout key.pem -out cert.pem -days 2 -subj /CN=n0 -text");
        openssl(conversion);

        // To read one checks that it is the key of the certificate.
        assertEquals(1, read("other.pem", password).chain().size());

        Path windows = folder.resolve("windows.pem");
        Files.write(
                windows,
                Files.readString(folder.resolve("other.pem"))
                        .replace("\n", "\r\n")
                        .getBytes(StandardCharsets.UTF_16));
        assertEquals(1, read("windows.pem", password).chain().size());
    }

    @Test
    void whatDoesNotFitTogetherIsNamed() throws Exception {
        openssl("req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -days 2 -subj /CN=n0");
        openssl("genrsa -out other.pem 2048");
        assertMessage("other.pem is not the key of the first certificate", "other.pem");
        assertMessage("cert.pem contains no private key", "cert.pem");
        assertMessage("absent.pem does not exist", "absent.pem");
        openssl("pkcs8 -topk8 -in key.pem -out locked.pem -passout pass:geheim");
        assertMessage("locked.pem is encrypted, but no password is configured", "locked.pem");
        openssl("rsa -in key.pem -aes128 -traditional -out old.pem -passout pass:geheim");
        assertMessage("openssl pkcs8 -topk8", "old.pem");
        Files.writeString(folder.resolve("nothing.pem"), "hello");
        assertMessage("must be a PEM file", "nothing.pem");
    }

    @Test
    void noCertificateOfAnUntidyFileIsSkipped() throws Exception {
        openssl(
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key.pem -out cert.pem -subj /CN=n0");
        String one = Files.readString(folder.resolve("cert.pem"));
        String key = Files.readString(folder.resolve("key.pem"));
        for (String two : List.of(
                "\uFEFF" + one + "\uFEFF" + one,
                one.strip() + one,
                one.indent(4) + one,
                (one + one).replace('\n', ' '),
                one + "说明: a comment\n" + key + one)) {
            assertEquals(
                    2,
                    Certificates.read(Files.writeString(folder.resolve("two.pem"), two))
                            .size(),
                    two);
        }
        Files.writeString(folder.resolve("cut.pem"), key.substring(0, 100));
        assertMessage("cut.pem: PEM block 1 is corrupt", "cut.pem");
        Files.writeString(folder.resolve("damaged.pem"), key.replace("\nM", "\n?"));
        assertMessage("damaged.pem: PEM block 1 is corrupt", "damaged.pem");
    }

    private void assertMessage(String expected, String key) {
        IOException wrong = assertThrows(IOException.class, () -> read(key, ""));
        assertTrue(wrong.getMessage().contains(expected), wrong.getMessage());
    }

    /** Each folder is complete, and what it holds is verified by the issuer. */
    @Test
    void oneCommandMakesAllFilesOfACluster() throws Exception {
        CertificateFolder all = new CertificateFolder(folder.resolve("tls"), "c", 30);
        all.makeIssuer();
        all.add("controller", "n0", Optional.of("10.0.0.1"));
        all.add("broker", "broker", Optional.empty());
        assertEquals(List.of(folder.resolve("tls/controller-n0"), folder.resolve("tls/broker")), all.write());
        openssl("verify -purpose sslclient -CAfile tls/broker/ca.pem tls/controller-n0/cert.pem tls/broker/cert.pem");
        openssl("verify -verify_ip 10.0.0.1 -CAfile tls/broker/ca.pem tls/controller-n0/cert.pem");

        CertificateFolder renewed = new CertificateFolder(folder.resolve("tls"), "c", 30);
        assertThrows(IOException.class, renewed::makeIssuer);
        renewed.readIssuer();
        renewed.add("broker", "broker", Optional.empty());
        renewed.write();
        openssl("verify -CAfile tls/controller-n0/ca.pem tls/broker/cert.pem");
        assertEquals("rw-------", permissions("tls/broker/key.pem"));
    }

    private String permissions(String file) throws IOException {
        return java.nio.file.attribute.PosixFilePermissions.toString(
                Files.getPosixFilePermissions(folder.resolve(file)));
    }
}
