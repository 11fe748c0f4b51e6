package io.mqcontroller.server.tls;

import io.mqcontroller.controller.config.TlsSettings;
import io.mqcontroller.controller.config.TlsSettings.ClientCertificate;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * What TLS connections are made with, all from the same reading of the files.
 *
 * @param accepting of the configured certificate; empty: the controller's own one is used
 * @param brokers for dialling brokers, whose certificates nobody checks: they make one at each start by default
 * @param controllers for dialling controllers; empty: without TLS
 * @param blocking for dialling controllers as a tool does
 * @param clientIssuers what certificates of clients are checked by
 * @param separateControllerIssuers the CAs of the controllers, if those of the clients are others
 * @param accepted what those see who connect; empty: the controller's own certificate
 * @param own what is presented where this controller dials; empty: nothing
 */
record TlsContexts(
        TlsSettings settings,
        Optional<SslContext> accepting,
        SslContext brokers,
        Optional<SslContext> controllers,
        SSLContext blocking,
        Optional<X509ExtendedTrustManager> clientIssuers,
        Optional<X509ExtendedTrustManager> separateControllerIssuers,
        Optional<CertifiedKey> accepted,
        Optional<CertifiedKey> own) {

    /** @throws IOException that names the file or setting that can't be used */
    static TlsContexts of(TlsSettings settings) throws IOException {
        Optional<X509ExtendedTrustManager> clientIssuers =
                trusting(settings.clients().trusted());
        Optional<CertifiedKey> accepted = read(settings.accepted());
        Optional<CertifiedKey> dialling =
                settings.dialling().equals(settings.accepted()) ? accepted : read(settings.dialling());
        return new TlsContexts(
                settings,
                accepted.isPresent()
                        ? Optional.of(accepting(accepted.get(), settings, clientIssuers))
                        : Optional.empty(),
                dialling(settings, dialling, Optional.empty()),
                settings.dialsPeers()
                        ? Optional.of(dialling(
                                settings,
                                dialling,
                                settings.verifiesControllers()
                                        ? trusting(settings.trustedControllers())
                                        : Optional.empty()))
                        : Optional.empty(),
                ToolTls.ofController(settings, dialling),
                clientIssuers,
                trusting(settings.trustedControllers()
                        .filter(file -> settings.verifiesControllers()
                                && !settings.clients().trusted().equals(Optional.of(file)))),
                accepted,
                dialling);
    }

    /** @throws IOException if a certificate is another holder's */
    void checkReplaces(TlsContexts inUse) throws IOException {
        checkReplaces(settings.accepted(), accepted, inUse.accepted);
        checkReplaces(settings.dialling(), own, inUse.own);
    }

    private static void checkReplaces(
            Optional<TlsSettings.Identity> files, Optional<CertifiedKey> next, Optional<CertifiedKey> inUse)
            throws IOException {
        if (next.isPresent()) {
            List<RoleUri> before = RoleUri.among(inUse.map(TlsContexts::namesOf).orElse(List.of()));
            RoleUri.checkReplacement(
                    files.orElseThrow().certificate(),
                    namesOf(next.get()),
                    before,
                    role -> role.role().equals(RoleUri.CONTROLLER));
        }
    }

    private static List<String> namesOf(CertifiedKey key) {
        return CertificateNames.of(key.chain().get(0));
    }

    static SslContext accepting(
            CertifiedKey key, TlsSettings settings, Optional<X509ExtendedTrustManager> clientIssuers)
            throws IOException {
        SslContextBuilder builder = with(settings, SslContextBuilder.forServer(key.key(), key.chain()))
                .clientAuth(
                        switch (settings.clients().certificate()) {
                            case NONE -> ClientAuth.NONE;
                            case OPTIONAL -> ClientAuth.OPTIONAL;
                            case REQUIRE -> ClientAuth.REQUIRE;
                        });
        if (settings.clients().certificate() != ClientCertificate.NONE) {
            if (clientIssuers.isEmpty()) {
                builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
            } else {
                builder.trustManager(
                        settings.clients().verified() ? clientIssuers.get() : new ClientTrust(clientIssuers.get()));
            }
        }
        return build(builder);
    }

    private static SslContext dialling(
            TlsSettings settings, Optional<CertifiedKey> own, Optional<X509ExtendedTrustManager> issuers)
            throws IOException {
        SslContextBuilder builder = with(settings, SslContextBuilder.forClient())
                // Who is at the other end is checked by more than the name of its host, where it is.
                .endpointIdentificationAlgorithm(null);
        if (issuers.isPresent()) {
            builder.trustManager(issuers.get());
        } else {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        }
        own.ifPresent(key -> builder.keyManager(key.key(), key.chain()));
        return build(builder);
    }

    private static SslContextBuilder with(TlsSettings settings, SslContextBuilder builder) {
        return builder.sslProvider(SslProvider.JDK)
                .protocols(settings.protocols())
                .ciphers(settings.ciphers().isEmpty() ? null : settings.ciphers(), SupportedCipherSuiteFilter.INSTANCE);
    }

    private static SslContext build(SslContextBuilder builder) throws IOException {
        try {
            return builder.build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new IOException("cannot set up TLS (tls.protocols, tls.ciphers): " + e.getMessage(), e);
        }
    }

    private static Optional<CertifiedKey> read(Optional<TlsSettings.Identity> files) throws IOException {
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(CertifiedKey.read(
                        files.get().certificate(),
                        files.get().key(),
                        files.get().keyPassword()));
    }

    private static Optional<X509ExtendedTrustManager> trusting(Optional<Path> issuers) throws IOException {
        return issuers.isEmpty()
                ? Optional.empty()
                : Optional.of(Certificates.trusting(Certificates.read(issuers.get())));
    }
}
