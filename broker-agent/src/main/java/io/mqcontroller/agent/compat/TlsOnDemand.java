package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.jobs.JobKind;
import io.netty.handler.ssl.SslContext;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;

/**
 * Makes the certificate of a broker's ports when the first client speaks TLS, or some seconds after the start. All releases make one for
 * each port before they open them, which takes seconds in a JVM that has just begun: so much later a broker that was killed would be
 * back.
 */
public final class TlsOnDemand {
    /** Longer than a slave needs to be in the SyncStateSet. */
    private static final long AFTER_MS = 15_000;

    private SslContext made;

    private TlsOnDemand() {}

    /** Not where the brokers speak TLS, nor where there are files with certificates: a mistake in them is said at the start. */
    public static boolean isEnough(NettyClientConfig client) {
        return TlsSystemConfig.tlsMode != TlsMode.DISABLED
                && TlsSystemConfig.tlsTestModeEnable
                && !client.isUseTLS()
                && !new File(TlsSystemConfig.tlsConfigFile).exists();
    }

    /** Gives the ports, which were made without TLS and are not open yet, one certificate for both. */
    public static void serve(TlsMode mode, RemotingServer... ports) {
        TlsOnDemand tls = new TlsOnDemand();
        for (RemotingServer port : ports) {
            StoreInternals.replaceTls(port, mode, PortTls.of(port, tls::made));
        }
        JobKind.MAKE_CERTIFICATE.executeAfter(AFTER_MS, tls::made);
        LoggerFactory.getLogger("RocketmqBroker")
                .info("agent: TLS " + mode.getName()
                        + ", with a certificate that is made for the first client that speaks TLS, or in " + AFTER_MS
                        + " ms");
    }

    private synchronized SslContext made() {
        if (made == null) {
            try {
                made = TlsHelper.buildSslContext(false);
            } catch (CertificateException e) {
                throw new IllegalStateException("cannot create a TLS certificate", e);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return made;
    }
}
