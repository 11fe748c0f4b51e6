package io.mqcontroller.agent.peers.tls;

import io.mqcontroller.agent.config.TlsFiles;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.ControllerTrust;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.RoleUri;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts a link with one version of a broker's TLS files, and verifies the other replica. Every replica is a server, so both sides present
 * their server certificate.
 *
 * <p>The handshake only proves that the peer has its certificate's key. The certificate is judged right after it, before any other byte is
 * read or written, because a TLS alert could not tell the peer what is wrong.
 */
@NullMarked
public final class ReplicaCertificates {
    /** No session is ever resumed, and each probe would leave one. */
    private static final int CACHED_SESSIONS = 1;

    private final SslContext asServer;
    private final SslContext asClient;
    private final X509TrustManager authorities;
    private final GroupIdentity group;

    /** The controller clusters that this broker's own certificate names. */
    private final List<String> clusters;

    /** Names the PEM files. */
    public record Files(
            Path certificate, Path key, @Nullable String keyPassword, Path authorities) {}

    public ReplicaCertificates(Files files, GroupIdentity group, SslProvider provider) throws IOException {
        this.group = group;
        try {
            authorities = ControllerTrust.trusting(ControllerTrust.read(files.authorities()));
            clusters = ControllerTrust.clustersOf(files.certificate());
            asServer = build(
                    SslContextBuilder.forServer(
                                    files.certificate().toFile(), files.key().toFile(), files.keyPassword())
                            .clientAuth(ClientAuth.REQUIRE),
                    provider);
            asClient = build(
                    SslContextBuilder.forClient()
                            .keyManager(
                                    files.certificate().toFile(), files.key().toFile(), files.keyPassword()),
                    provider);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Prefers BoringSSL, because the JDK's AES is several times slower until it is compiled, which is just after a failover. Its binding may
     * load and still not fit this Netty, so it must pass a handshake first.
     */
    public static ReplicaCertificates load(Files files, GroupIdentity group) throws IOException {
        if (OpenSsl.isAvailable() && SslProvider.isTlsv13Supported(SslProvider.OPENSSL)) {
            try {
                ReplicaCertificates boringSsl = new ReplicaCertificates(files, group, SslProvider.OPENSSL);
                TlsFiles.handshakeInMemory(boringSsl.asServer, boringSsl.asClient);
                return boringSsl;
            } catch (IOException | LinkageError e) {
                new BrokerLog().warn("replication uses the JDK's slower TLS, because BoringSSL fails: " + e, null);
            }
        }
        return new ReplicaCertificates(files, group, SslProvider.JDK);
    }

    private static SslContext build(SslContextBuilder side, SslProvider provider) throws SSLException {
        return side.sslProvider(provider)
                .protocols("TLSv1.3")
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .sessionCacheSize(CACHED_SESSIONS)
                .build();
    }

    /** Throws an {@link SSLException} if the peer is rejected. */
    void accept(Link link, byte[] alreadyRead) throws IOException {
        Optional<CertificateFault> fault = handshake(link, asServer, alreadyRead);
        link.write(fault.map(found -> found.code).orElse(CertificateFault.NONE));
        requireNo(fault);
    }

    /** Throws an {@link SSLException} if either side rejects the other. */
    void connect(Link link) throws IOException {
        requireNo(handshake(link, asClient, new byte[0]));
        byte[] verdict = link.read(1);
        if (verdict.length == 0) {
            throw new IOException("it has closed the connection after the TLS handshake");
        } else if (verdict[0] != CertificateFault.NONE) {
            throw new SSLHandshakeException(
                    "it rejects this broker's certificate, which " + CertificateFault.textOf(verdict[0]));
        }
    }

    private static void requireNo(Optional<CertificateFault> fault) throws SSLException {
        if (fault.isPresent()) {
            throw new SSLHandshakeException("its certificate " + fault.get().text);
        }
    }

    private Optional<CertificateFault> handshake(Link link, SslContext side, byte[] alreadyRead) throws IOException {
        SSLEngine engine = side.newEngine(ByteBufAllocator.DEFAULT);
        link.handshake(engine, alreadyRead);
        X509Certificate[] chain = Arrays.stream(engine.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
        link.trustWhile(() -> isValidNow(chain));
        return faultOf(chain);
    }

    private static boolean isValidNow(X509Certificate[] chain) {
        try {
            for (X509Certificate certificate : chain) {
                certificate.checkValidity();
            }
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private Optional<CertificateFault> faultOf(X509Certificate[] chain) {
        if (!isValidNow(chain)) {
            return Optional.of(CertificateFault.NOT_VALID_NOW);
        }
        try {
            authorities.checkServerTrusted(chain, ControllerTrust.TLS_13_KEY_EXCHANGE);
        } catch (CertificateException e) {
            return Optional.of(CertificateFault.OTHER_CA);
        }
        return roleFaultOf(CertificateNames.of(chain[0]));
    }

    /** A certificate without a role passes only where this broker's own has none either. */
    private Optional<CertificateFault> roleFaultOf(List<String> names) {
        if (clusters.isEmpty() && names.stream().noneMatch(RoleUri::isOne)) {
            return Optional.empty();
        }
        List<RoleUri> brokers = RoleUri.among(names).stream()
                .filter(uri ->
                        uri.role().equals(RoleUri.BROKER) && (clusters.isEmpty() || clusters.contains(uri.cluster())))
                .toList();
        if (brokers.stream().anyMatch(uri -> uri.isBrokerOf(group.cluster(), group.brokerName()))) {
            return Optional.empty();
        }
        return Optional.of(brokers.isEmpty() ? CertificateFault.OTHER_ROLE : CertificateFault.OTHER_GROUP);
    }
}
