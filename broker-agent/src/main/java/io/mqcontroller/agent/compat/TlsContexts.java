package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.jspecify.annotations.NullMarked;

/** Builds the TLS contexts of RocketMQ's ports and client again. Open connections keep theirs. */
@NullMarked
public final class TlsContexts {
    private TlsContexts() {}

    public static void reload(BrokerController broker) throws IOException, CertificateException {
        // Each port needs its own, because RocketMQ frees the context that it replaces.
        for (Object owner : List.of(
                broker.getRemotingServer(),
                broker.getFastRemotingServer(),
                broker.getBrokerOuterAPI().getRemotingClient())) {
            if (HiddenAccess.get(Hidden.TLS_CONTEXT, owner) instanceof SslContext old) {
                HiddenAccess.set(Hidden.TLS_CONTEXT, owner, TlsHelper.buildSslContext(old.isClient()));
            }
        }
    }

    /** RocketMQ's own watcher would load the files that the agent has rejected. To be called before the broker starts. */
    public static void removeWatcher(BrokerController broker) {
        HiddenAccess.set(Hidden.TLS_WATCHER, broker, null);
    }
}
