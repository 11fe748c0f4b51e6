package io.mqcontroller.wire.tls;

import io.mqcontroller.controller.config.TlsSettings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Makes what a tool encrypts its connections with. */
public final class ToolTls {
    private ToolTls() {}

    /**
     * @param issuers of the controllers' certificates; none: every controller is believed, as RocketMQ's tools do by default
     * @param own what the tool shows who asks who it is
     */
    public static SSLContext context(List<X509Certificate> issuers, Optional<CertifiedKey> own) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store(own), new char[0]);
            TrustManager trust = issuers.isEmpty() ? new Everybody() : Certificates.trusting(issuers);
            context.init(keys.getKeyManagers(), new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    /** The context of a blocking connection with a controller's own settings. It verifies where that controller verifies its peers. */
    public static SSLContext ofController(TlsSettings settings, Optional<CertifiedKey> own) throws IOException {
        List<X509Certificate> trusted = new ArrayList<>();
        if (settings.dialsPeers()
                && settings.verifiesControllers()
                && settings.trustedControllers().isPresent()
                && settings.accepted().isPresent()) {
            trusted.addAll(Certificates.read(settings.trustedControllers().get()));
            // A single controller may have a certificate of another CA than its clients.
            trusted.add(
                    Certificates.read(settings.accepted().get().certificate()).get(0));
        }
        return context(trusted, own);
    }

    private static KeyStore store(Optional<CertifiedKey> own) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (own.isPresent()) {
            store.setKeyEntry(
                    "own", own.get().key(), new char[0], own.get().chain().toArray(new Certificate[0]));
        }
        return store;
    }

    /** Believes every server. */
    private static final class Everybody extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, java.net.Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, java.net.Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
