package io.mqcontroller.controller.config;

import static io.mqcontroller.shared.config.Setting.Scope.LOCAL;
import static io.mqcontroller.shared.config.Setting.Trait.SECRET;

import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingTable;
import io.mqcontroller.shared.config.ValueType;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;

/**
 * The keys of TLS and logins. Names are RocketMQ's where it has the key, so lines can be copied from {@code broker.conf} and
 * {@code tls.properties}.
 */
final class SecuritySettings {

    private static final SettingTable TLS_KEYS = new SettingTable();
    private static final SettingTable ACCESS_KEYS = new SettingTable();
    static final Setting<Path> TLS_FILE = new SettingTable()
            .add(
                    "tls.config.file",
                    ValueType.path("a file"),
                    "/etc/rocketmq/tls.properties",
                    LOCAL,
                    "Optional file with the tls.* keys, as in RocketMQ. Changes take effect within seconds.");
    static final Setting<TlsSettings.Mode> TLS_MODE = TLS_KEYS.add(
            "tls.server.mode",
            ValueType.oneOf(TlsSettings.Mode.class),
            "permissive",
            LOCAL,
            "permissive: the port accepts TLS and plaintext. enforcing: it accepts only TLS.");
    static final Setting<Path> CERTIFICATE = TLS_KEYS.add(
            "tls.server.certPath",
            ValueType.path("a file"),
            "",
            LOCAL,
            "PEM file with this controller's certificate chain. Default: a self-signed certificate, created on"
                    + " first use in controllerStorePath/tls.");
    static final Setting<Path> KEY = TLS_KEYS.add(
            "tls.server.keyPath",
            ValueType.path("a file"),
            "",
            LOCAL,
            "PEM file with the private key of the server certificate.");
    static final Setting<String> KEY_PASSWORD = TLS_KEYS.add(
            "tls.server.keyPassword",
            ValueType.any(),
            "",
            LOCAL,
            "Password of the server key, if it is encrypted.",
            SECRET);
    static final Setting<Path> TRUSTED = TLS_KEYS.add(
            "tls.server.trustCertPath",
            ValueType.path("a file"),
            "",
            LOCAL,
            "PEM file with the CAs that are trusted for certificates of brokers, tools and other controllers.");
    static final Setting<TlsSettings.ClientCertificate> CLIENT_CERTIFICATE = TLS_KEYS.add(
            "tls.server.need.client.auth",
            ValueType.oneOf(TlsSettings.ClientCertificate.class),
            "",
            LOCAL,
            "Whether to request a client certificate. Default: optional if tls.server.trustCertPath is set,"
                    + " otherwise none.");
    static final Setting<Boolean> VERIFY_CLIENTS = TLS_KEYS.add(
            "tls.server.authClient",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether a certificate from an untrusted CA closes the connection. Otherwise the client is treated"
                    + " as unauthenticated.");
    static final Setting<Boolean> DIAL_WITH_TLS = TLS_KEYS.add(
            "tls.enable",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether to connect to other controllers with TLS. Connections to a broker use TLS if the broker's"
                    + " own connection does.");
    static final Setting<Path> OWN_CERTIFICATE = TLS_KEYS.add(
            "tls.client.certPath",
            ValueType.path("a file"),
            "",
            LOCAL,
            "Certificate for outgoing connections. Default: tls.server.certPath.");
    static final Setting<Path> OWN_KEY = TLS_KEYS.add(
            "tls.client.keyPath", ValueType.path("a file"), "", LOCAL, "Private key of the client certificate.");
    static final Setting<String> OWN_KEY_PASSWORD = TLS_KEYS.add(
            "tls.client.keyPassword",
            ValueType.any(),
            "",
            LOCAL,
            "Password of the client key, if it is encrypted.",
            SECRET);
    static final Setting<Path> TRUSTED_CONTROLLERS = TLS_KEYS.add(
            "tls.client.trustCertPath",
            ValueType.path("a file"),
            "",
            LOCAL,
            "CAs that are trusted for other controllers' certificates. Default: tls.server.trustCertPath.");
    static final Setting<Boolean> VERIFY_CONTROLLERS = TLS_KEYS.add(
            "tls.client.authServer",
            ValueType.flag(),
            "",
            LOCAL,
            "Whether to verify other controllers' certificates. Default: true if CAs are configured.");
    static final Setting<List<String>> PROTOCOLS =
            TLS_KEYS.add("tls.protocols", ValueType.words(), "TLSv1.2,TLSv1.3", LOCAL, "Enabled TLS versions.");
    static final Setting<List<String>> CIPHERS = TLS_KEYS.add(
            "tls.ciphers",
            ValueType.words(),
            "",
            LOCAL,
            "Enabled cipher suites, by their Java names. Default: those of the Java runtime.");
    static final Setting<Boolean> TEST_MODE = TLS_KEYS.add(
            "tls.test.mode.enable",
            ValueType.flag(),
            "",
            LOCAL,
            "RocketMQ ignores the certificate files if this is true, its default. The controller always uses"
                    + " them, and rejects true together with them.");

    static final Setting<AccessSettings.Demand> AUTHENTICATION = ACCESS_KEYS.add(
            "authenticationEnabled",
            ValueType.oneOf(AccessSettings.Demand.class),
            "protected",
            LOCAL,
            "Who needs credentials. protected: operators and controllers on hosts that are not trusted. false: nobody. true:"
                    + " everybody, except for registered replicas during a grace period of up to 30 minutes. force: everybody.");
    static final Setting<Credentials> BROKERS = ACCESS_KEYS.add(
            "innerClientAuthenticationCredentials",
            ControllerTypes.credentials("accessKey", "secretKey"),
            "",
            LOCAL,
            "The same credentials as in broker.conf. They authenticate brokers to controllers, and controllers"
                    + " to each other and to brokers.",
            SECRET);
    static final Setting<Credentials> OPERATOR = ACCESS_KEYS.add(
            "initAuthenticationUser",
            ControllerTypes.credentials("username", "password"),
            "",
            LOCAL,
            "An operator account. Use the same name and password as accessKey and secretKey in"
                    + " mqadmin's tools.yml.",
            SECRET);
    static final Setting<SortedSet<Integer>> WHITELIST = ACCESS_KEYS.add(
            "authenticationWhitelist",
            ControllerTypes.requestCodes(),
            "",
            LOCAL,
            "RocketMQ request codes that need no permission.");
    static final Setting<Path> USERS = ACCESS_KEYS.add(
            "authenticationUserFile",
            ValueType.path("a file"),
            "",
            LOCAL,
            "File with more users, one per line: name, role (operator, reader or broker) and secret. Only its"
                    + " owner may read it. Changes take effect within seconds.");
    static final Setting<List<CertificateRole>> CERTIFICATE_ROLES = ACCESS_KEYS.add(
            "certificateRoles",
            ControllerTypes.certificateRoles(),
            "",
            LOCAL,
            "Roles by certificate name, as in operator=alice,bob;broker=*.brokers.example. Certificates from"
                    + " mqctl cert carry their own role.");

    /** Those that may stand in {@code tls.config.file} and among the Java options as well. */
    static final List<Setting<?>> TLS = TLS_KEYS.all();

    static final List<Setting<?>> ACCESS = ACCESS_KEYS.all();

    private SecuritySettings() {}

    /** Whether two places must not contradict each other about this key. */
    static boolean isOne(Setting<?> setting) {
        return setting.equals(TLS_FILE) || TLS.contains(setting) || ACCESS.contains(setting);
    }
}
