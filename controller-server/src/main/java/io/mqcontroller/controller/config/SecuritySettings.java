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
            "File that may hold all keys that begin with tls., as for RocketMQ's programs. Read if it is there; changes of it count"
                    + " within seconds.");
    static final Setting<TlsSettings.Mode> TLS_MODE = Setting.fixed(
            "tls.server.mode",
            ValueType.oneOf(TlsSettings.Mode.class),
            "permissive",
            "Whether the port takes TLS (permissive: both), or takes nothing else (enforcing).");
    static final Setting<Path> CERTIFICATE = Setting.fixed(
            "tls.server.certPath",
            ValueType.path("a file"),
            "",
            "PEM file with the certificate of this controller and those between it and its issuer. Default: one that nobody has"
                    + " signed is made at the first connection with TLS, and kept in controllerStorePath/tls.");
    static final Setting<Path> KEY = Setting.fixed(
            "tls.server.keyPath", ValueType.path("a file"), "", "PEM file with the key of that certificate.");
    static final Setting<String> KEY_PASSWORD =
            Setting.secret("tls.server.keyPassword", ValueType.any(), "Password of that key, if it has one.");
    static final Setting<Path> TRUSTED = Setting.fixed(
            "tls.server.trustCertPath",
            ValueType.path("a file"),
            "",
            "PEM file with the issuers of certificates that brokers, tools and other controllers may present.");
    static final Setting<TlsSettings.ClientCertificate> CLIENT_CERTIFICATE = Setting.fixed(
            "tls.server.need.client.auth",
            ValueType.oneOf(TlsSettings.ClientCertificate.class),
            "",
            "Whether a certificate is asked of who connects. Default: optional with tls.server.trustCertPath, else none.");
    static final Setting<Boolean> VERIFY_CLIENTS = Setting.fixed(
            "tls.server.authClient",
            ValueType.flag(),
            "false",
            "Whether a certificate of another issuer ends the connection. Otherwise it is nobody's.");
    static final Setting<Boolean> DIAL_WITH_TLS = Setting.fixed(
            "tls.enable",
            ValueType.flag(),
            "false",
            "Whether other controllers are dialled with TLS. Brokers are dialled as they dial this controller.");
    static final Setting<Path> OWN_CERTIFICATE = Setting.fixed(
            "tls.client.certPath",
            ValueType.path("a file"),
            "",
            "Certificate that this controller presents where it dials. Default: that of tls.server.certPath.");
    static final Setting<Path> OWN_KEY =
            Setting.fixed("tls.client.keyPath", ValueType.path("a file"), "", "Key of that certificate.");
    static final Setting<String> OWN_KEY_PASSWORD =
            Setting.secret("tls.client.keyPassword", ValueType.any(), "Password of that key, if it has one.");
    static final Setting<Path> TRUSTED_CONTROLLERS = Setting.fixed(
            "tls.client.trustCertPath",
            ValueType.path("a file"),
            "",
            "Issuers of the other controllers' certificates. Default: those of tls.server.trustCertPath.");
    static final Setting<Boolean> VERIFY_CONTROLLERS = Setting.fixed(
            "tls.client.authServer",
            ValueType.flag(),
            "",
            "Whether another controller must have a certificate of these issuers. Default: true if issuers are given.");
    static final Setting<List<String>> PROTOCOLS =
            Setting.fixed("tls.protocols", ValueType.words(), "TLSv1.2,TLSv1.3", "Versions of TLS that are spoken.");
    static final Setting<List<String>> CIPHERS = Setting.fixed(
            "tls.ciphers",
            ValueType.words(),
            "",
            "Cipher suites by their Java names. Default: those of the Java runtime.");
    static final Setting<Boolean> TEST_MODE = Setting.fixed(
            "tls.test.mode.enable",
            ValueType.flag(),
            "",
            "In RocketMQ true, its default, makes the files above count for nothing. Here they count, and true beside them is"
                    + " refused.");

    static final Setting<AccessSettings.Demand> AUTHENTICATION = Setting.fixed(
            "authenticationEnabled",
            ValueType.oneOf(AccessSettings.Demand.class),
            "false",
            "Whether to reject unauthorized requests. false: they are served and counted. true: rejected, except for those of"
                    + " registered replicas during a grace period of up to 30 minutes. force: rejected without a grace period.");
    static final Setting<Credentials> BROKERS = Setting.secret(
            "innerClientAuthenticationCredentials",
            ValueType.credentials("accessKey", "secretKey"),
            "The line of broker.conf: who signs with it is a broker, controllers prove by it to one another that they belong"
                    + " together, and roles are told to brokers with it.");
    static final Setting<Credentials> OPERATOR = Setting.secret(
            "initAuthenticationUser",
            ValueType.credentials("username", "password"),
            "An operator. The same name and password go into tools.yml of mqadmin, as accessKey and secretKey.");
    static final Setting<SortedSet<Integer>> WHITELIST = Setting.fixed(
            "authenticationWhitelist",
            ValueType.requestCodes(),
            "",
            "Codes of RocketMQ's requests that need no right.");
    static final Setting<Path> USERS = Setting.fixed(
            "authenticationUserFile",
            ValueType.path("a file"),
            "",
            "More users, each in a line: name, role (operator, reader or broker) and secret, parted by blanks. Only its owner may"
                    + " read it. Changes count within seconds.");
    static final Setting<List<CertificateRole>> CERTIFICATE_ROLES = Setting.fixed(
            "certificateRoles",
            ValueType.certificateRoles(),
            "",
            "Which certificates have which role, as operator=alice,bob;reader=prometheus.example;broker=*.brokers.example: whole"
                    + " names, or * for their first part. Those of mqctl cert name their role themselves.");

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
