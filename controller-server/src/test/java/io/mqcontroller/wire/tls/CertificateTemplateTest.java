package io.mqcontroller.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.naming.ldap.LdapName;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares new certificates with those that {@code mqctl cert create --days 30} of release 0.3.0 wrote, and tries bad input. */
@NullMarked
class CertificateTemplateTest {
    static final Path RELEASED = Path.of("src/test/resources/golden/certificates-0.3.0");
    private static final String SUBJECT_KEY_IDENTIFIER = "2.5.29.14";

    @ParameterizedTest
    @CsvSource({
        "n0.pem, n0, mqcontroller://c/controller/n0 10.0.0.1",
        "n1.pem, n1, mqcontroller://c/controller/n1 n1.example",
        "n2.pem, n2, mqcontroller://c/controller/n2 fd00::1",
        "n2.pem, n2, mqcontroller://c/controller/n2 [fd00::1%1]",
        "operator.pem, 张三, mqcontroller://c/operator/张三"
    })
    void aReleasedCaRenewsACertificateWithTheSameContents(String file, String name, String names) throws Exception {
        CertifiedKey ca =
                CertifiedKey.read(RELEASED.resolve("ca/cert.pem"), RELEASED.resolve("ca/key.pem"), Optional.empty());

        List<X509Certificate> chain = new CertificateTemplate(name, List.of(names.split(" ")), 30, false)
                .issue(Optional.of(ca))
                .chain();

        assertEquals(contents(first(RELEASED.resolve(file))), contents(chain.get(0)));
        assertEquals(ca.chain(), chain.subList(1, chain.size()));
        chain.get(0).verify(ca.chain().get(0).getPublicKey());
    }

    @Test
    void aNewCaHasTheContentsOfAReleasedOneAndIsBackdated(@TempDir Path directory) throws Exception {
        new CertificateFolder(directory, "c", 30).makeIssuer();

        X509Certificate ca = first(directory.resolve("ca/cert.pem"));
        assertEquals(contents(first(RELEASED.resolve("ca/cert.pem"))), contents(ca));
        assertTrue(ca.getNotBefore().toInstant().isBefore(Instant.now().minus(Duration.ofMinutes(59))));
        ca.verify(ca.getPublicKey());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,O=b+c;\"<d>\\",
                "#1",
                "a-name-that-is-longer-than-the-64-characters-which-some-libraries-allow"
            })
    void theCommonNameIsTakenLiterally(String name) throws Exception {
        CertifiedKey key = new CertificateTemplate(name, List.of(), 1, false).issue(Optional.empty());

        assertEquals(
                name,
                new LdapName(key.chain().get(0).getSubjectX500Principal().getName())
                        .getRdn(0)
                        .getValue());
    }

    @ParameterizedTest
    @CsvSource({
        "a_b.example, 1, \"a_b.example\" is invalid",
        "a..example, 1, \"a..example\" is invalid",
        "10.0.0.256, 1, \"10.0.0.256\" is invalid",
        "mqcontroller://c/operator/a|b, 1, Illegal character",
        "example, 2147483647, choose a shorter validity"
    })
    void badInputIsNamed(String name, int days, String expected) {
        CertificateTemplate template = new CertificateTemplate("n0", List.of(name), days, false);

        String message = assertThrows(IOException.class, () -> template.issue(Optional.empty()))
                .toString();
        assertTrue(message.contains("the certificate of n0") && message.contains(expected), message);
    }

    private static X509Certificate first(Path file) throws IOException {
        return Certificates.read(file).get(0);
    }

    /** Everything that depends on neither the key nor the clock. */
    private static Map<String, Object> contents(X509Certificate certificate) {
        HexFormat hex = HexFormat.of();
        Map<String, Object> contents = new TreeMap<>();
        contents.put(
                "subject", hex.formatHex(certificate.getSubjectX500Principal().getEncoded()));
        contents.put(
                "issuer", hex.formatHex(certificate.getIssuerX500Principal().getEncoded()));
        contents.put("signature", certificate.getSigAlgName());
        contents.put("key size", certificate.getPublicKey().getEncoded().length);
        contents.put(
                "validity",
                Duration.between(
                        certificate.getNotBefore().toInstant(),
                        certificate.getNotAfter().toInstant()));
        for (String id : certificate.getCriticalExtensionOIDs()) {
            contents.put("critical " + id, hex.formatHex(certificate.getExtensionValue(id)));
        }
        for (String id : certificate.getNonCriticalExtensionOIDs()) {
            contents.put(
                    id,
                    id.equals(SUBJECT_KEY_IDENTIFIER) ? "present" : hex.formatHex(certificate.getExtensionValue(id)));
        }
        return contents;
    }
}
