package io.mqcontroller.agent.runtime;

import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.RoleUri;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Checks that the other end of a TLS connection is a controller. A trusted CA is not enough, because it also signs the certificates
 * of brokers and operators. A certificate that states no role passes, as it does in RocketMQ.
 */
public final class ControllerTrust {
    /** Leaves the CA to the handshake, and rejects only certificates that state another role. */
    public static final ControllerTrust BY_ROLE = new ControllerTrust(Optional.empty(), List.of());

    /** As the JDK names it. It asks for a key that may sign. */
    public static final String TLS_13_KEY_EXCHANGE = "UNKNOWN";

    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private final Optional<X509TrustManager> authorities;
    /** That the broker's own certificate names; empty: any. */
    private final List<String> clusters;

    private ControllerTrust(Optional<X509TrustManager> authorities, List<String> clusters) {
        this.authorities = authorities;
        this.clusters = clusters;
    }

    /**
     * The trust of a broker with these PEM files. If its own certificate states a role, as those of {@code mqctl cert} do, a controller's
     * must be signed by one of the CAs and be for the same cluster.
     */
    public static ControllerTrust of(Path ownCertificate, Path authorities) throws IOException {
        try {
            List<String> clusters = clustersOf(ownCertificate);
            return clusters.isEmpty()
                    ? BY_ROLE
                    : new ControllerTrust(Optional.of(trusting(read(authorities))), clusters);
        } catch (GeneralSecurityException e) {
            throw new IOException(ownCertificate + " or " + authorities + ": " + e.getMessage(), e);
        }
    }

    /** The controller clusters in which the first certificate of this file states a role. */
    public static List<String> clustersOf(Path certificate) throws IOException, CertificateException {
        return read(certificate).stream()
                .limit(1)
                .flatMap(own -> RoleUri.among(CertificateNames.of(own)).stream())
                .map(RoleUri::cluster)
                .toList();
    }

    void verify(SSLSession session) throws SSLPeerUnverifiedException {
        X509Certificate[] chain = Arrays.stream(session.getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
        try {
            if (authorities.isPresent()) {
                authorities.get().checkServerTrusted(chain, TLS_13_KEY_EXCHANGE);
            }
        } catch (CertificateException e) {
            throw new SSLPeerUnverifiedException("its certificate is expired or not signed by a CA in"
                    + " tls.client.trustCertPath; give the controller its files from \"mqctl cert\"");
        }
        List<String> names = CertificateNames.of(chain[0]);
        if (RoleUri.rulesOutController(names) || isOfAnotherCluster(RoleUri.among(names))) {
            throw new SSLPeerUnverifiedException(
                    "its certificate is not that of a controller of this cluster; check controllerAddr and its tls.server.certPath");
        }
    }

    private boolean isOfAnotherCluster(List<RoleUri> roles) {
        return !roles.isEmpty()
                && !clusters.isEmpty()
                && roles.stream()
                        .noneMatch(uri -> uri.role().equals(RoleUri.CONTROLLER) && clusters.contains(uri.cluster()));
    }

    /** Reads the certificates of a PEM file. Other blocks of the file, such as a key, are skipped. */
    public static List<X509Certificate> read(Path file) throws IOException, CertificateException {
        List<X509Certificate> certificates = new ArrayList<>();
        Matcher blocks = PEM.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        while (blocks.find()) {
            InputStream block = new ByteArrayInputStream(blocks.group().getBytes(StandardCharsets.ISO_8859_1));
            certificates.add(
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(block));
        }
        return certificates;
    }

    public static X509TrustManager trusting(List<X509Certificate> authorities)
            throws IOException, GeneralSecurityException {
        if (authorities.isEmpty()) {
            throw new CertificateException("found no certificate of a CA");
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
