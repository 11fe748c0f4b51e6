package io.mqcontroller.mqctl.chart;

import io.mqcontroller.wire.tls.CertificateTemplate;
import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Generates the entries of a secured release's two Secrets. */
final class GeneratedSecrets {
    /** Nothing renews the certificate, so a shorter validity would stop a cluster that is left alone. */
    private static final int VALID_DAYS = 3_650;

    private static final int SECRET_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private GeneratedSecrets() {}

    /** The CA's key is not kept, so the CA signs nothing else. */
    static Map<String, String> tls(String release, List<String> hosts) throws IOException {
        CertifiedKey ca = new CertificateTemplate(release + " CA", List.of(), VALID_DAYS, true).issue(Optional.empty());
        CertifiedKey own = new CertificateTemplate(release, hosts, VALID_DAYS, false).issue(Optional.of(ca));
        return Map.of(
                "tls.crt", Certificates.write(own.chain().subList(0, 1)),
                "tls.key", own.writtenKey(),
                "ca.crt", Certificates.write(ca.chain()));
    }

    static Map<String, String> credentials() {
        return Map.of(
                "innerClientAuthenticationCredentials",
                "{\"accessKey\": \"inner\", \"secretKey\": \"" + newSecret() + "\"}",
                "initAuthenticationUser",
                "{\"username\": \"admin\", \"password\": \"" + newSecret() + "\"}");
    }

    private static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
