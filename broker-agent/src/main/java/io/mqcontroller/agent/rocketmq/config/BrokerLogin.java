package io.mqcontroller.agent.rocketmq.config;

import io.mqcontroller.agent.runtime.ControllerAccess;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;

/** Reads from the broker's own settings how it connects to others, for the agent in it. */
public final class BrokerLogin {
    private BrokerLogin() {}

    public static ControllerAccess of(NettyClientConfig client, AuthConfig auth) {
        return new ControllerAccess(
                client.isUseTLS() ? Optional.of(tls()) : Optional.empty(),
                user(auth.getInnerClientAuthenticationCredentials()));
    }

    /** As RocketMQ's system properties {@code tls.client.*} say it. */
    public static SSLSocketFactory tls() {
        try {
            // RocketMQ dials with the JDK's TLS only.
            return ((JdkSslContext) TlsHelper.buildSslContext(true)).context().getSocketFactory();
        } catch (IOException | CertificateException e) {
            throw new IllegalArgumentException("the files of tls.client.* can't be used: " + e.getMessage(), e);
        }
    }

    private static Optional<ControllerAccess.User> user(String credentials) {
        if (credentials == null || credentials.isBlank()) {
            return Optional.empty();
        }
        Map<?, ?> read = RemotingSerializable.fromJson(credentials, HashMap.class);
        return read.get("accessKey") instanceof String name && read.get("secretKey") instanceof String secret
                ? Optional.of(new ControllerAccess.User(name, secret))
                : Optional.empty();
    }
}
