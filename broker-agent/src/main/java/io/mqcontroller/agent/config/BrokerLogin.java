package io.mqcontroller.agent.config;

import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.ControllerTrust;
import io.mqcontroller.agent.runtime.VerifyingSockets;
import io.netty.handler.ssl.JdkSslContext;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;

/** Reads from the broker's own settings how it connects to others, for the agent in it. */
public final class BrokerLogin {
    private BrokerLogin() {}

    public static ControllerAccess of(NettyClientConfig client, AuthConfig auth) {
        return new ControllerAccess(
                client.isUseTLS() ? Optional.of(tls(auth.getClusterName(), auth.getConfigName())) : Optional.empty(),
                CredentialsJson.parse(auth.getInnerClientAuthenticationCredentials())
                        .user("accessKey", "secretKey"));
    }

    /** Sockets to controllers, as RocketMQ's settings {@code tls.client.*} say it. */
    public static SSLSocketFactory tls(String cluster, String group) {
        // RocketMQ dials with the JDK's TLS only. This also loads tls.config.file, which the trust needs.
        return new VerifyingSockets(TlsFiles.follow(
                cluster,
                group,
                () -> new VerifyingSockets.Settings(
                        ((JdkSslContext) TlsHelper.buildSslContext(true))
                                .context()
                                .getSocketFactory(),
                        trust())));
    }

    /**
     * The agent does not wait for {@code tls.client.authServer=true}: with it the broker also rejects name servers that have no
     * certificate of the CA yet.
     */
    private static ControllerTrust trust() throws IOException {
        if (isVerificationTurnedOff()
                || TlsSystemConfig.tlsTestModeEnable
                || !TlsFiles.isSet(TlsSystemConfig.tlsClientCertPath)
                || !TlsFiles.isSet(TlsSystemConfig.tlsClientTrustCertPath)) {
            return ControllerTrust.BY_ROLE;
        }
        return ControllerTrust.of(
                Path.of(TlsSystemConfig.tlsClientCertPath), Path.of(TlsSystemConfig.tlsClientTrustCertPath));
    }

    /** RocketMQ keeps no difference between an explicit {@code false} and its default, and skips a file that it may not read. */
    private static boolean isVerificationTurnedOff() throws IOException {
        Properties settings = new Properties(System.getProperties());
        File file = new File(TlsSystemConfig.tlsConfigFile);
        if (file.isFile()) {
            try (InputStream in = new FileInputStream(file)) {
                settings.load(in);
            }
        }
        return settings.getProperty("tls.client.authServer", "").strip().equalsIgnoreCase("false");
    }
}
