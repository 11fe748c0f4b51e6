package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.admin.AdminClient;
import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.doctor.TlsModes.Mode;
import io.mqcontroller.mqctl.doctor.TlsModes.Port;
import io.mqcontroller.mqctl.group.status.NameServers;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.NullMarked;

/** Checks that each name server responds, and reads its certificate and TLS mode. Name servers report to no controller. */
@NullMarked
final class NameServerCheck {
    private static final String WHAT = "name servers";
    private static final String NAME_THEM = "give --namesrv, or --tools-file with an administrator of the brokers";

    private final Session session;
    private final CertificateExpiries certificates;
    private final TlsModes modes;
    private final boolean secured;

    /** @param secured whether the brokers have certificates */
    NameServerCheck(Session session, CertificateExpiries certificates, TlsModes modes, boolean secured) {
        this.session = session;
        this.certificates = certificates;
        this.modes = modes;
        this.secured = secured;
    }

    /** Asks a master for the addresses only if there are certificates to read. */
    List<Finding> findings(AdminOptions options) throws CallException {
        List<Endpoint> servers = options.nameServers();
        if (servers.isEmpty() && secured) {
            try (AdminClient client = options.client(session)) {
                servers = NameServers.of(session, options, client, "");
            } catch (CallException e) {
                return List.of(Finding.warn(WHAT, "not checked: " + e.getMessage(), NAME_THEM));
            }
            if (servers.isEmpty()) {
                return List.of(Finding.warn(WHAT, "not checked: no master has named them", "give --namesrv"));
            }
        }
        return servers.stream().map(this::check).toList();
    }

    private Finding check(Endpoint server) {
        try {
            modes.add(Port.NAME_SERVER, server.toString(), probe(server));
            return new Finding(WHAT, server + " responds", "");
        } catch (IOException e) {
            modes.add(Port.NAME_SERVER, server.toString(), Mode.UNKNOWN);
            return new Finding(
                    WHAT,
                    server + " does not respond: " + e.getMessage(),
                    "start the name server, or check its log and that this machine can reach it");
        }
    }

    /** @throws IOException if the name server responds neither with TLS nor without */
    private Mode probe(Endpoint server) throws IOException {
        try {
            Routes.ping(server, session.timeoutMs());
        } catch (IOException withoutTls) {
            try {
                readCertificate(server);
            } catch (IOException | GeneralSecurityException withTls) {
                throw withoutTls;
            }
            // Only a closed connection is a rejection.
            return withoutTls instanceof SocketTimeoutException || withoutTls instanceof ConnectException
                    ? Mode.UNKNOWN
                    : Mode.REQUIRED;
        }
        if (secured) {
            try {
                readCertificate(server);
            } catch (IOException | GeneralSecurityException e) {
                certificates.addUnknown(
                        "name server " + server,
                        String.valueOf(e.getMessage()),
                        "enable TLS on it; see docs/security.md");
            }
        }
        return Mode.OPTIONAL;
    }

    private void readCertificate(Endpoint server) throws IOException, GeneralSecurityException {
        X509Certificate served = servedBy(server, session.timeoutMs());
        if (secured) {
            certificates.add(
                    "name server " + server, served.getNotAfter().toInstant().toEpochMilli());
        }
    }

    /** Sends nothing over the connection. It accepts any certificate, so that it can read an expired one. */
    private static X509Certificate servedBy(Endpoint server, int timeoutMs)
            throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(server.host(), server.port()), timeoutMs);
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }
}
