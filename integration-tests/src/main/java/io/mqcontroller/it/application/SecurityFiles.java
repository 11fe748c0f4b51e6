package io.mqcontroller.it.application;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Secures a cluster before its first start with the files of {@code mqctl security init}, as docs/security.md describes. */
final class SecurityFiles {
    private static final List<String> CONTROLLER_LOCATIONS = List.of("controllerStorePath", "httpListenPort");

    private final Path directory;
    private final Path operator;
    private final Map<String, String> brokerKeys = new HashMap<>();
    private String brokerOption = "";

    private SecurityFiles(Path directory) {
        this.directory = directory;
        operator = directory.resolve("operator-admin");
    }

    static SecurityFiles install(TestCluster cluster) {
        // Preparing a cluster starts its name server, which has no certificate yet.
        cluster.nameServer().close();
        SecurityFiles files = new SecurityFiles(cluster.folder().resolve("secured"));
        ControllerCluster controllers = cluster.controllers();
        Broker first = cluster.brokers().get(0);
        Path brokerTemplate = first.writeConfiguration();
        OperatorCommand.Result init = new OperatorCommand(cluster.folder(), controllers.addresses())
                .run(
                        "security",
                        "init",
                        "--require-tls",
                        "-c",
                        controllers
                                .writeConfiguration(controllers.nodes().get(0))
                                .toString(),
                        "--broker",
                        brokerTemplate.toString(),
                        "--out",
                        files.directory.toString());
        if (init.exitCode() != 0) {
            throw new IllegalStateException("mqctl security init failed: " + init);
        }
        if (controllers.kind().isOurs()) {
            files.secureControllers(controllers.nodes());
        } else {
            files.secureApacheControllers(controllers);
        }
        files.secureBrokers(cluster, brokerTemplate);
        files.secure(cluster.nameServer(), cluster);
        return files;
    }

    void secure(NameServer nameServer, TestCluster cluster) {
        nameServer.addJvmOption(value("namesrv/namesrv.env", "JAVA_OPT_EXT"));
        nameServer.restartAs(cluster.brokers().get(0).release());
    }

    /** Follows "Prepare the second site" of docs/operations.md. */
    ControllerNode standbyController(ReferenceCluster cluster, String id, Host host) {
        TestCluster servers = cluster.servers();
        ControllerNode node = new ControllerNode(
                servers.controllers().kind(), id, host, servers.folder().resolve("controllers"));
        Path own = directory.resolve("controller-" + id);
        try {
            Files.createDirectory(own);
            for (String name : List.of("controller.conf", "tls.properties", "users")) {
                Path copy = Files.copy(directory.resolve("controller-n0").resolve(name), own.resolve(name));
                Files.writeString(copy, Files.readString(copy).replace("controller-n0", "controller-" + id));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        secureControllers(List.of(node));
        node.withKey("controllerDLegerSelfId", id).withKey("controllerDLegerPeers", id + "-" + node.address());
        cluster.mqctl(
                "cert",
                "renew",
                "-c",
                servers.controllers().writeConfiguration(node).toString(),
                "--out",
                directory.toString());
        return node;
    }

    private void secureControllers(List<ControllerNode> nodes) {
        SSLSocketFactory sockets = operatorSockets();
        for (ControllerNode node : nodes) {
            Map<String, String> keys =
                    Folders.readProperties(directory.resolve("controller-" + node.id() + "/controller.conf"));
            CONTROLLER_LOCATIONS.forEach(keys::remove);
            node.secure(keys, sockets);
        }
    }

    /** They get TLS, but have no authentication. RocketMQ checks no host names, so one certificate serves all. */
    private void secureApacheControllers(ControllerCluster controllers) {
        controllers.withJvmOptions(
                NameServer.LAUNCHER_JVM + " -Dtls.enable=true -Dtls.server.mode=enforcing -Dtls.config.file="
                        + directory.resolve("controller-n0/tls.properties"));
        SSLSocketFactory sockets = operatorSockets();
        controllers.nodes().forEach(node -> node.secure(Map.of(), sockets));
    }

    private void secureBrokers(TestCluster cluster, Path template) {
        String group = "group-" + Broker.CLUSTER + "-" + cluster.groupName();
        brokerKeys.putAll(Folders.readProperties(directory.resolve(group + "/broker.conf")));
        // The template has the first broker's addresses and paths.
        brokerKeys.entrySet().removeAll(Folders.readProperties(template).entrySet());
        brokerOption = value(group + "/broker.env", "JAVA_OPT_EXT");
        cluster.brokers().forEach(this::secure);
    }

    void secure(Broker broker) {
        brokerKeys.forEach(broker::configure);
        broker.addJvmOption(brokerOption);
    }

    /** The options with which {@code mqctl} acts as the operator. */
    List<String> mqctlOptions() {
        return List.of(
                "--ca=" + operator.resolve("ca.pem"),
                "--cert=" + operator.resolve("cert.pem"),
                "--key=" + operator.resolve("key.pem"));
    }

    /** The JVM options with which an application verifies the servers, has the administrator create its user, and signs as that user. */
    List<String> applicationOptions(String user) {
        List<String> options =
                new ArrayList<>(clientOptions(user, UUID.randomUUID().toString()));
        options.add("-Dit.adminUser=" + admin("accessKey"));
        options.add("-Dit.adminPassword=" + admin("secretKey"));
        return options;
    }

    /** The JVM options with which a client verifies the servers, and signs as the administrator. */
    List<String> adminClientOptions() {
        return clientOptions(admin("accessKey"), admin("secretKey"));
    }

    private List<String> clientOptions(String user, String password) {
        return List.of(
                "-Dtls.enable=true",
                "-Dtls.test.mode.enable=false",
                "-Dtls.client.authServer=true",
                "-Dtls.client.trustCertPath=" + operator.resolve("ca.pem"),
                "-Dit.user=" + user,
                "-Dit.password=" + password);
    }

    String admin(String key) {
        return value("operator-admin/tools.yml", key);
    }

    private String value(String file, String key) {
        return Objects.requireNonNull(
                        Folders.readProperties(directory.resolve(file)).get(key),
                        () -> "mqctl security init wrote no " + key + " into " + file)
                .replace("\"", "");
    }

    SSLSocketFactory operatorSockets() {
        try {
            Certificate own = certificate("cert.pem");
            byte[] encoded = Base64.getMimeDecoder()
                    .decode(Files.readString(operator.resolve("key.pem")).replaceAll("-----.*-----", ""));
            PrivateKey key = KeyFactory.getInstance(own.getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(encoded));
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("operator", key, new char[0], new Certificate[] {own});
            store.setCertificateEntry("ca", certificate("ca.pem"));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot load the operator's certificate from " + operator, e);
        }
    }

    private Certificate certificate(String file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(operator.resolve(file))) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }
}
