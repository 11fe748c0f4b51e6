package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Closes a cluster: TLS on its connections, and a login for each change. Requests that only read need none, because the campaign sends
 * them without one.
 */
final class Closing implements AutoCloseable {
    private static final String BROKERS = "{\"accessKey\":\"inner\",\"secretKey\":\"of-all-brokers\"}";
    private static final String LOOKING = "1004,1005,1006";

    private final Path folder = Folders.temporary("closing");
    private final Path settings = folder.resolve("tls.properties");

    /** Controllers that read their certificates from a file which is still to be written. */
    static Closing prepare(TestCluster.Builder builder) {
        Closing closing = new Closing();
        builder.controllerKey("tls.config.file", closing.settings.toString())
                .controllerKey("innerClientAuthenticationCredentials", BROKERS)
                .controllerKey("authenticationEnabled", "true")
                .controllerKey("authenticationWhitelist", LOOKING);
        return closing;
    }

    void closeBrokers(TestCluster.Builder builder) {
        builder.brokerKey("useTLS", "true")
                .brokerKey("innerClientAuthenticationCredentials", BROKERS)
                .brokerKey(
                        "authenticationMetadataProvider",
                        "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider");
    }

    /** Makes certificates, and puts them in force. */
    void encrypt(ControllerCluster controllers) {
        takeCertificates(controllers, "create");
    }

    /** Makes new ones of the same issuer, which count for all new connections. */
    void renew(ControllerCluster controllers) {
        takeCertificates(controllers, "renew");
    }

    private void takeCertificates(ControllerCluster controllers, String how) {
        ControllerNode first = controllers.nodes().get(0);
        Path configuration = controllers.writeConfiguration(first);
        Path certificates = folder.resolve("certificates");
        OperatorCommand.Result made = new OperatorCommand(folder, "")
                .run("cert", how, "-c", configuration.toString(), "--out", certificates.toString());
        if (made.exitCode() != 0) {
            throw new IllegalStateException("no certificates: " + made);
        }
        try {
            String ofFirst = Files.readString(certificates.resolve("controller-" + first.id() + "/tls.properties"));
            Path next = folder.resolve("next");
            Files.writeString(next, ofFirst + "tls.enable=true\ntls.server.mode=permissive\n");
            Files.move(next, settings, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Folders.delete(folder);
    }
}
