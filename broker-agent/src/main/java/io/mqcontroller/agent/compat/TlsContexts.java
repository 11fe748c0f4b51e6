package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.jspecify.annotations.NullMarked;

/** Takes over the TLS contexts of RocketMQ's ports and client, and builds them again. Open connections keep theirs. */
@NullMarked
public final class TlsContexts {
    private TlsContexts() {}

    /** To be called before the broker starts. */
    public static void takeOver(BrokerController broker) {
        // RocketMQ's own watcher would load the files that the agent has rejected.
        HiddenAccess.set(Hidden.TLS_WATCHER, broker, null);
        for (RemotingServer port : portsOf(broker)) {
            if (HiddenAccess.get(Hidden.TLS_CONTEXT, port) instanceof SslContext stock && !(stock instanceof PortTls)) {
                HiddenAccess.set(Hidden.TLS_CONTEXT, port, PortTls.of(port, () -> stock));
            }
        }
    }

    public static void reload(BrokerController broker) throws IOException, CertificateException {
        for (RemotingServer port : portsOf(broker)) {
            if (HiddenAccess.get(Hidden.TLS_CONTEXT, port) != null) {
                SslContext renewed = TlsHelper.buildSslContext(false);
                HiddenAccess.set(Hidden.TLS_CONTEXT, port, PortTls.of(port, () -> renewed));
            }
        }
        Object client = broker.getBrokerOuterAPI().getRemotingClient();
        if (HiddenAccess.get(Hidden.TLS_CONTEXT, client) != null) {
            HiddenAccess.set(Hidden.TLS_CONTEXT, client, TlsHelper.buildSslContext(true));
        }
    }

    private static List<RemotingServer> portsOf(BrokerController broker) {
        return List.of(broker.getRemotingServer(), broker.getFastRemotingServer());
    }
}
