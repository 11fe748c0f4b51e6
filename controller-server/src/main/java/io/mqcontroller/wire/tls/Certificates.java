package io.mqcontroller.wire.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.util.io.pem.PemObject;

/** Reads and writes certificates, and makes of issuers what checks other certificates. */
public final class Certificates {
    private static final String KIND = "CERTIFICATE";

    private Certificates() {}

    /** The certificates of a PEM file, in their order; at least one. */
    public static List<X509Certificate> read(Path file) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemObject block : PemFile.read(file)) {
            if (block.getType().endsWith(KIND)) {
                certificates.add(parse(block.getContent(), file));
            }
        }
        if (certificates.isEmpty()) {
            throw new IOException(file + " contains no certificate");
        }
        return certificates;
    }

    /** The text of a PEM file with these certificates. */
    public static String write(List<X509Certificate> certificates) throws IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(PemFile.write(KIND, certificate.getEncoded()));
            } catch (CertificateException e) {
                throw new IOException(
                        "the certificate of " + certificate.getSubjectX500Principal() + " cannot be written", e);
            }
        }
        return text.toString();
    }

    /** Checks certificates by these issuers. */
    public static X509ExtendedTrustManager trusting(List<X509Certificate> issuers) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < issuers.size(); i++) {
                store.setCertificateEntry("issuer-" + i, issuers.get(i));
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager usual) {
                    return usual;
                }
            }
            throw new IOException("this Java runtime cannot check certificates");
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificates cannot be used: " + e.getMessage(), e);
        }
    }

    private static X509Certificate parse(byte[] content, Path file) throws IOException {
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(content));
        } catch (CertificateException e) {
            throw new IOException(file + ": a certificate cannot be read: " + e.getMessage(), e);
        }
    }
}
