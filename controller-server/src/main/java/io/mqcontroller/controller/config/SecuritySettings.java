package io.mqcontroller.controller.config;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The keys of TLS and logins. Names are RocketMQ's where it has the key, so lines can be copied from {@code broker.conf} and
 * {@code tls.properties}.
 */
final class SecuritySettings {
    static final Setting<Path> TLS_FILE = Setting.fixed(
            "tls.config.file",
            ValueType.path("a file"),
            "/etc/rocketmq/tls.properties",
            "Optional file with the tls.* keys, as in RocketMQ. Changes take effect within seconds.");
    static final Setting<TlsSettings.Mode> TLS_MODE = Setting.fixed(
            "tls.server.mode",
            ValueType.oneOf(TlsSettings.Mode.class),
            "permissive",
            "permissive: the port accepts TLS and plaintext. enforcing: it accepts only TLS.");
    static final Setting<Path> CERTIFICATE = Setting.fixed(
            "tls.server.certPath",
            ValueType.path("a file"),
            "",
            "PEM file with this controller's certificate chain. Default: a self-signed certificate, created on"
                    + " first use in controllerStorePath/tls.");
    static final Setting<Path> KEY = Setting.fixed(
            "tls.server.keyPath",
            ValueType.path("a file"),
            "",
            "PEM file with the private key of the server certificate.");
    static final Setting<String> KEY_PASSWORD = Setting.secret(
            "tls.server.keyPassword", ValueType.any(), "Password of the server key, if it is encrypted.");
    static final Setting<Path> TRUSTED = Setting.fixed(
            "tls.server.trustCertPath",
            ValueType.path("a file"),
            "",
            "PEM file with the CAs that are trusted for certificates of brokers, tools and other controllers.");
    static final Setting<TlsSettings.ClientCertificate> CLIENT_CERTIFICATE = Setting.fixed(
            "tls.server.need.client.auth",
            ValueType.oneOf(TlsSettings.ClientCertificate.class),
            "",
            "Whether to request a client certificate. Default: optional if tls.server.trustCertPath is set,"
                    + " otherwise none.");
    static final Setting<Boolean> VERIFY_CLIENTS = Setting.fixed(
            "tls.server.authClient",
            ValueType.flag(),
            "false",
            "Whether a certificate from an untrusted CA closes the connection. Otherwise the client is treated"
                    + " as unauthenticated.");
    static final Setting<Boolean> DIAL_WITH_TLS = Setting.fixed(
            "tls.enable",
            ValueType.flag(),
            "false",
            "Whether to connect to other controllers with TLS. Connections to a broker use TLS if the broker's"
                    + " own connection does.");
    static final Setting<Path> OWN_CERTIFICATE = Setting.fixed(
            "tls.client.certPath",
            ValueType.path("a file"),
            "",
            "Certificate for outgoing connections. Default: tls.server.certPath.");
    static final Setting<Path> OWN_KEY =
            Setting.fixed("tls.client.keyPath", ValueType.path("a file"), "", "Private key of the client certificate.");
    static final Setting<String> OWN_KEY_PASSWORD = Setting.secret(
            "tls.client.keyPassword", ValueType.any(), "Password of the client key, if it is encrypted.");
    static final Setting<Path> TRUSTED_CONTROLLERS = Setting.fixed(
            "tls.client.trustCertPath",
            ValueType.path("a file"),
            "",
            "CAs that are trusted for other controllers' certificates. Default: tls.server.trustCertPath.");
    static final Setting<Boolean> VERIFY_CONTROLLERS = Setting.fixed(
            "tls.client.authServer",
            ValueType.flag(),
            "",
            "Whether to verify other controllers' certificates. Default: true if CAs are configured.");
    static final Setting<List<String>> PROTOCOLS =
            Setting.fixed("tls.protocols", ValueType.words(), "TLSv1.2,TLSv1.3", "Enabled TLS versions.");
    static final Setting<List<String>> CIPHERS = Setting.fixed(
            "tls.ciphers",
            ValueType.words(),
            "",
            "Enabled cipher suites, by their Java names. Default: those of the Java runtime.");
    static final Setting<Boolean> TEST_MODE = Setting.fixed(
            "tls.test.mode.enable",
            ValueType.flag(),
            "",
            "RocketMQ ignores the certificate files if this is true, its default. The controller always uses"
                    + " them, and rejects true together with them.");

    static final Setting<AccessSettings.Demand> AUTHENTICATION = Setting.fixed(
            "authenticationEnabled",
            ValueType.oneOf(AccessSettings.Demand.class),
            "false",
            "Whether to reject unauthorized requests. false: they are served and counted. true: rejected, except for those of"
                    + " registered replicas during a grace period of up to 30 minutes. force: rejected without a grace period.");
    static final Setting<Credentials> BROKERS = Setting.secret(
            "innerClientAuthenticationCredentials",
            ValueType.credentials("accessKey", "secretKey"),
            "The same credentials as in broker.conf. They authenticate brokers to controllers, and controllers"
                    + " to each other and to brokers.");
    static final Setting<Credentials> OPERATOR = Setting.secret(
            "initAuthenticationUser",
            ValueType.credentials("username", "password"),
            "An operator account. Use the same name and password as accessKey and secretKey in"
                    + " mqadmin's tools.yml.");
    static final Setting<SortedSet<Integer>> WHITELIST = Setting.fixed(
            "authenticationWhitelist", ValueType.requestCodes(), "", "RocketMQ request codes that need no permission.");
    static final Setting<Path> USERS = Setting.fixed(
            "authenticationUserFile",
            ValueType.path("a file"),
            "",
            "File with more users, one per line: name, role (operator, reader or broker) and secret. Only its"
                    + " owner may read it. Changes take effect within seconds.");
    static final Setting<List<CertificateRole>> CERTIFICATE_ROLES = Setting.fixed(
            "certificateRoles",
            ValueType.certificateRoles(),
            "",
            "Roles by certificate name, as in operator=alice,bob;broker=*.brokers.example. Certificates from"
                    + " mqctl cert carry their own role.");

    /** Those that may stand in {@code tls.config.file} and among the Java options as well. */
    static final List<Setting<?>> TLS = List.of(
            TLS_MODE,
            CERTIFICATE,
            KEY,
            KEY_PASSWORD,
            TRUSTED,
            CLIENT_CERTIFICATE,
            VERIFY_CLIENTS,
            DIAL_WITH_TLS,
            OWN_CERTIFICATE,
            OWN_KEY,
            OWN_KEY_PASSWORD,
            TRUSTED_CONTROLLERS,
            VERIFY_CONTROLLERS,
            PROTOCOLS,
            CIPHERS,
            TEST_MODE);

    static final List<Setting<?>> ACCESS =
            List.of(AUTHENTICATION, BROKERS, OPERATOR, WHITELIST, USERS, CERTIFICATE_ROLES);

    private SecuritySettings() {}

    /** Whether two places must not contradict each other about this key. */
    static boolean isOne(Setting<?> setting) {
        return setting.equals(TLS_FILE) || TLS.contains(setting) || ACCESS.contains(setting);
    }

    static SortedSet<Integer> codes(String text) {
        SortedSet<Integer> codes = new TreeSet<>();
        for (String code : text.split("[,;\\s]+")) {
            if (!code.matches("\\d{1,6}")) {
                throw new IllegalArgumentException("must be codes of requests, such as 1005,1006");
            }
            codes.add(Integer.parseInt(code));
        }
        return codes;
    }
}
