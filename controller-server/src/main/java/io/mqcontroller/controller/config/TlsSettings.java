package io.mqcontroller.controller.config;

import io.mqcontroller.shared.config.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings of TLS, checked for contradictions; the files that they name are not read yet.
 *
 * @param accepted what this controller presents where others dial it; empty: a certificate that it makes itself
 * @param dialling what it presents where it dials
 * @param dialsPeers whether other controllers are dialled with TLS
 * @param protocols by their Java names
 * @param ciphers by their Java names; empty: those of the runtime
 */
public record TlsSettings(
        Mode mode,
        Clients clients,
        Optional<Identity> accepted,
        Optional<Identity> dialling,
        boolean dialsPeers,
        Optional<Path> trustedControllers,
        boolean verifiesControllers,
        List<String> protocols,
        List<String> ciphers) {
    public TlsSettings {
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
    }

    /** What the port takes. */
    public enum Mode {
        DISABLED,
        PERMISSIVE,
        ENFORCING
    }

    /** Whether clients are asked for a certificate. */
    public enum ClientCertificate {
        NONE,
        OPTIONAL,
        REQUIRE
    }

    /**
     * @param verified whether a certificate of another issuer than {@code trusted} ends the connection
     */
    public record Clients(ClientCertificate certificate, Optional<Path> trusted, boolean verified) {}

    /** A certificate with its key. */
    public record Identity(Path certificate, Path key, Optional<String> keyPassword) {
        /** Without the password: it must not get into a log by accident. */
        @Override
        public String toString() {
            return certificate + " with " + key;
        }
    }

    static TlsSettings of(EffectiveValues values) {
        Optional<Identity> accepted =
                identity(values, SecuritySettings.CERTIFICATE, SecuritySettings.KEY, SecuritySettings.KEY_PASSWORD);
        Optional<Identity> dialling = identity(
                values, SecuritySettings.OWN_CERTIFICATE, SecuritySettings.OWN_KEY, SecuritySettings.OWN_KEY_PASSWORD);
        if (accepted.isPresent() && values.find(SecuritySettings.TEST_MODE).orElse(false)) {
            throw new IllegalArgumentException("tls.test.mode.enable=true makes RocketMQ ignore "
                    + accepted.get().certificate() + ": set it to false, or remove tls.server.certPath");
        }
        Optional<Path> trusted = values.find(SecuritySettings.TRUSTED);
        Optional<Path> controllers =
                values.find(SecuritySettings.TRUSTED_CONTROLLERS).or(() -> trusted);
        return new TlsSettings(
                values.get(SecuritySettings.TLS_MODE),
                new Clients(
                        values.find(SecuritySettings.CLIENT_CERTIFICATE)
                                .orElse(trusted.isPresent() ? ClientCertificate.OPTIONAL : ClientCertificate.NONE),
                        trusted,
                        values.get(SecuritySettings.VERIFY_CLIENTS)),
                accepted,
                dialling.or(() -> accepted),
                values.get(SecuritySettings.DIAL_WITH_TLS),
                controllers,
                values.find(SecuritySettings.VERIFY_CONTROLLERS).orElse(controllers.isPresent()),
                values.get(SecuritySettings.PROTOCOLS),
                values.find(SecuritySettings.CIPHERS).orElse(List.of()));
    }

    private static Optional<Identity> identity(
            EffectiveValues values, Setting<Path> certificate, Setting<Path> key, Setting<String> password) {
        Optional<Path> chain = values.find(certificate);
        Optional<Path> secret = values.find(key);
        if (chain.isPresent() != secret.isPresent()) {
            throw new IllegalArgumentException(certificate.name() + " and " + key.name() + " must be set together: "
                    + (chain.isPresent() ? key : certificate).name() + " is missing");
        }
        return chain.map(file -> new Identity(file, secret.orElseThrow(), values.find(password)));
    }
}
