package io.mqcontroller.agent.peers.tls;

import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.TlsFiles;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.jspecify.annotations.NullMarked;

/** Makes a broker's {@link ReplicationTls} from its key and from RocketMQ's TLS settings. */
@NullMarked
public final class ReplicationTlsSetup {
    private ReplicationTlsSetup() {}

    /**
     * TLS is off, in any mode, if the JVM options name no certificates.
     *
     * @throws IllegalArgumentException if the certificates are unusable, or if the settings do not allow enforcing TLS
     */
    public static ReplicationTls of(BrokerSettings settings, ReplicationTlsMode mode) {
        boolean enforcing = mode == ReplicationTlsMode.ENFORCING;
        boolean dialsWithTls = settings.client().isUseTLS();
        if (enforcing && !dialsWithTls) {
            throw new IllegalArgumentException("replicationTls=enforcing needs useTLS=true, because repairs and"
                    + " forwarded sends carry messages to the other brokers' client ports");
        }
        if (mode == ReplicationTlsMode.OFF || (!dialsWithTls && TlsSystemConfig.tlsMode == TlsMode.DISABLED)) {
            return ReplicationTls.off();
        }
        try {
            Optional<ReplicaCertificates.Files> files = files();
            if (files.isPresent()) {
                GroupIdentity group = GroupIdentity.of(settings.broker());
                return new ReplicationTls(
                        mode,
                        TlsFiles.follow(
                                group.cluster(),
                                group.brokerName(),
                                () -> ReplicaCertificates.load(files.get(), group)));
            }
        } catch (IOException | CertificateException | IllegalArgumentException e) {
            // Without them the other replicas would take this broker for one that needs plaintext.
            throw new IllegalArgumentException(
                    "replicationTls is " + mode.text() + ", but " + e.getMessage()
                            + "; correct the files, or set replicationTls=off to replicate in plaintext",
                    e);
        }
        return ReplicationTls.off();
    }

    private static Optional<ReplicaCertificates.Files> files() throws IOException, CertificateException {
        if (Path.of(TlsSystemConfig.tlsConfigFile).toFile().exists()) {
            // RocketMQ reads that file only when it builds a context.
            TlsHelper.buildSslContext(true);
        }
        String password = TlsSystemConfig.tlsServerKeyPassword;
        return Stream.of(TlsSystemConfig.tlsClientTrustCertPath, TlsSystemConfig.tlsServerTrustCertPath)
                .filter(TlsFiles::isSet)
                .findFirst()
                .filter(any -> !TlsSystemConfig.tlsTestModeEnable
                        && TlsFiles.isSet(TlsSystemConfig.tlsServerCertPath)
                        && TlsFiles.isSet(TlsSystemConfig.tlsServerKeyPath))
                .map(authorities -> new ReplicaCertificates.Files(
                        Path.of(TlsSystemConfig.tlsServerCertPath),
                        Path.of(TlsSystemConfig.tlsServerKeyPath),
                        TlsFiles.isSet(password) ? password : null,
                        Path.of(authorities)));
    }
}
