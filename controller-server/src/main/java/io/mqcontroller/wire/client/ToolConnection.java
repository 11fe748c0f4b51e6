package io.mqcontroller.wire.client;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.NodeStatusRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ProofRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.ServerHello;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.tls.ToolTls;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** A blocking connection of the operator's tool to one controller. Not thread safe. */
public final class ToolConnection implements AutoCloseable {
    private static final int PROTOCOL_VERSION = 1;

    private final Socket socket;
    private final DataInputStream in;
    private long lastRequestId;
    private ServerHello hello = ServerHello.getDefaultInstance();

    private ToolConnection(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /**
     * @param version of this software
     * @throws IOException also if the other side is no controller; {@link RejectedException} if TLS or the credentials are the cause
     */
    static ToolConnection open(Endpoint endpoint, String version, Login login, int timeoutMs) throws IOException {
        ToolConnection connection = openToAnyRelease(endpoint, version, login, timeoutMs);
        Optional<String> tooOld = Release.rejectionOf("the controller", connection.hello.getSoftwareVersion());
        if (tooOld.isPresent()) {
            connection.close();
            throw new IOException(tooOld.get());
        }
        return connection;
    }

    /**
     * Asks a controller of any release who it is. One that enforces authentication omits its version from the hello, and tells it in
     * its status to a user who may read that. Otherwise the version stays empty.
     */
    public static ServerHello identify(Endpoint endpoint, String version, Login login, int timeoutMs)
            throws IOException {
        try (ToolConnection connection = openAs(endpoint, version, login, timeoutMs)) {
            ServerHello hello = connection.hello;
            // Without a user the request would only be counted among the rejected ones.
            if (!hello.getSoftwareVersion().isEmpty() || login.user().isEmpty()) {
                return hello;
            }
            ServerFrame status = connection.call(
                    ClientFrame.newBuilder()
                            .setOperator(
                                    OperatorRequest.newBuilder().setNodeStatus(NodeStatusRequest.getDefaultInstance())),
                    timeoutMs);
            return hello.toBuilder()
                    .setSoftwareVersion(status.getOperator().getNodeStatus().getSoftwareVersion())
                    .build();
        }
    }

    private static ToolConnection openToAnyRelease(Endpoint endpoint, String version, Login login, int timeoutMs)
            throws IOException {
        try {
            return openAs(endpoint, version, login, timeoutMs);
        } catch (SSLException e) {
            throw isAboutCertificates(e) ? new RejectedException(NetworkFailure.inWords(e)) : e;
        } catch (ConnectException | NoRouteToHostException e) {
            throw e;
        } catch (EOFException | SocketException e) {
            if (login.currentTls().get().isEmpty() && speaksTls(endpoint, version, timeoutMs)) {
                throw new RejectedException("the controller requires TLS");
            }
            throw e;
        }
    }

    /** A controller that requires TLS closes other connections without a word. The probe presents no credentials. */
    private static boolean speaksTls(Endpoint endpoint, String version, int timeoutMs) {
        try {
            SSLSocketFactory sockets =
                    ToolTls.context(List.of(), Optional.empty()).getSocketFactory();
            openAs(endpoint, version, new Login(Optional.of(sockets), false, Optional.empty()), timeoutMs)
                    .close();
            return true;
        } catch (IOException e) {
            return e instanceof SSLException failed && isAboutCertificates(failed);
        }
    }

    /** Either side has rejected the other's certificate, or misses one. The JDK tells an alert of the other side only by its text. */
    private static boolean isAboutCertificates(SSLException failure) {
        return failure instanceof SSLPeerUnverifiedException
                || failure.getCause() instanceof CertificateException
                || String.valueOf(failure.getMessage()).matches("(?s).*alert: \\w*(certificate|unknown_ca).*");
    }

    private static ToolConnection openAs(Endpoint endpoint, String version, Login login, int timeoutMs)
            throws IOException {
        Socket socket = connect(endpoint, login, timeoutMs);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMs);
            ToolConnection connection = new ToolConnection(encrypted(socket, endpoint, login));
            connection.greet(version, login, timeoutMs);
            return connection;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Connects to the first machine that takes the connection: one name may stand for all controllers. */
    private static Socket connect(Endpoint endpoint, Login login, int timeoutMs) throws IOException {
        IOException failure = new UnknownHostException("unknown host " + endpoint.host());
        for (InetAddress machine : machines(endpoint.host())) {
            Socket socket = new Socket();
            try {
                Optional<InetAddress> source = login.source().apply(machine);
                if (source.isPresent()) {
                    socket.bind(new InetSocketAddress(source.get(), 0));
                }
                socket.connect(new InetSocketAddress(machine, endpoint.port()), timeoutMs);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = e;
            }
        }
        throw failure;
    }

    private static InetAddress[] machines(String host) {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException unknown) {
            return new InetAddress[0];
        }
    }

    private static Socket encrypted(Socket socket, Endpoint endpoint, Login login) throws IOException {
        Optional<SSLSocketFactory> tls = login.currentTls().get();
        if (tls.isEmpty()) {
            return socket;
        }
        SSLSocket encrypted = (SSLSocket) tls.get().createSocket(socket, endpoint.host(), endpoint.port(), true);
        if (login.checksHost()) {
            SSLParameters parameters = encrypted.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            encrypted.setSSLParameters(parameters);
        }
        encrypted.startHandshake();
        X509Certificate shown = (X509Certificate) encrypted.getSession().getPeerCertificates()[0];
        if (RoleUri.rulesOutController(CertificateNames.of(shown))) {
            throw new SSLPeerUnverifiedException("the peer's certificate is not a controller certificate");
        }
        return encrypted;
    }

    private void greet(String version, Login login, int timeoutMs) throws IOException {
        socket.getOutputStream().write(FrameFormat.preface(FrameFormat.CLIENT_PREFACE));
        ServerFrame answer = call(
                ClientFrame.newBuilder()
                        .setHello(ClientHello.newBuilder()
                                .setProtocolVersion(PROTOCOL_VERSION)
                                .setKind(NodeKind.TOOL)
                                .setSoftwareVersion(version)),
                timeoutMs);
        if (answer.getStatus().getCode() != StatusCode.OK) {
            throw new IOException(answer.getStatus().getMessage());
        }
        hello = answer.getHello();
        if (login.user().isPresent() && !answer.getHello().getChallenge().isEmpty()) {
            prove(login.user().get(), answer.getHello(), timeoutMs);
        }
    }

    private void prove(Login.User user, ServerHello by, int timeoutMs) throws IOException {
        ServerFrame answer = call(
                ClientFrame.newBuilder()
                        .setProof(ProofRequest.newBuilder()
                                .setName(user.name())
                                .setProof(SecretProof.ofClient(
                                        user.secret(),
                                        user.name(),
                                        by.getControllerCluster(),
                                        by.getNodeId(),
                                        by.getChallenge()))),
                timeoutMs);
        if (answer.getStatus().getCode() != StatusCode.OK) {
            throw new RejectedException(answer.getStatus().getMessage());
        }
    }

    /** Sends a request, and waits for its answer. */
    public ServerFrame call(ClientFrame.Builder request, int timeoutMs) throws IOException {
        long id = ++lastRequestId;
        socket.setSoTimeout(timeoutMs);
        socket.getOutputStream()
                .write(FrameFormat.frame(request.setRequestId(id).build()));
        if (lastRequestId == 1) {
            FrameFormat.readPreface(in, FrameFormat.CLIENT_PREFACE);
        }
        while (true) {
            ServerFrame frame = ServerFrame.parseFrom(FrameFormat.read(in, FrameFormat.MAX_PAYLOAD_BYTES));
            if (frame.getRequestId() == id) {
                return frame;
            }
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyGone) {
            // It is being closed anyway.
        }
    }
}
