package io.mqcontroller.server.tls;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.wire.tls.CertificateTemplate;
import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a controller makes for itself when it is given none, so that brokers with {@code -Dtls.enable=true} just
 * work: they believe every server by default. Made once, and kept beside the store.
 */
final class OwnCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);
    private static final int DAYS = 3_650;

    private final Path folder;
    private final String subject;

    /** @param subject whom the certificate names */
    OwnCertificate(Path folder, String subject) {
        this.folder = folder;
        this.subject = subject;
    }

    /** Reads it, or makes it, which takes about a second. Blocks. */
    CertifiedKey get() throws IOException {
        Path certificate = folder.resolve("own.pem");
        Path key = folder.resolve("own.key");
        if (Files.exists(certificate) && Files.exists(key)) {
            try {
                return CertifiedKey.read(certificate, key, Optional.empty());
            } catch (IOException damaged) {
                // As after a kill while it was written. Nobody trusts this one more than another.
                LOG.atWarn()
                        .addKeyValue("cause", quoted(damaged.getMessage()))
                        .addKeyValue("then", quoted("a new certificate is created"))
                        .log("event=certificate_damaged");
            }
        }
        CertifiedKey made = new CertificateTemplate(subject, List.of(), DAYS, false).issue(Optional.empty());
        try {
            keep(made, certificate, key);
            LOG.atInfo()
                    .addKeyValue("file", certificate)
                    .addKeyValue("cause", quoted("tls.server.certPath is not set"))
                    .log("event=certificate_made");
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", certificate)
                    .addKeyValue("cause", quoted(e.toString()))
                    .log("event=certificate_not_kept");
        }
        return made;
    }

    private void keep(CertifiedKey made, Path certificate, Path key) throws IOException {
        Files.createDirectories(folder);
        Files.deleteIfExists(key);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, made.writtenKey());
        Files.writeString(certificate, Certificates.write(made.chain()));
    }
}
