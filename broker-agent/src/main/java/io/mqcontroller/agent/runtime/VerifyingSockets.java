package io.mqcontroller.agent.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Hands out a TLS socket only after its handshake is complete and {@link ControllerTrust} has accepted the other end. */
public final class VerifyingSockets extends SSLSocketFactory {
    private final Supplier<Settings> settings;

    /** Holds what one version of the TLS files provides. */
    public record Settings(SSLSocketFactory sockets, ControllerTrust trust) {}

    /** @param settings called for each socket, so that renewed certificates apply */
    public VerifyingSockets(Supplier<Settings> settings) {
        this.settings = settings;
    }

    private SSLSocketFactory sockets() {
        return settings.get().sockets();
    }

    private Socket verified(Socket socket) throws IOException {
        try {
            SSLSocket encrypted = (SSLSocket) socket;
            encrypted.startHandshake();
            settings.get().trust().verify(encrypted.getSession());
            return encrypted;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return verified(sockets().createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return verified(sockets().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return verified(sockets().createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return verified(sockets().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return verified(sockets().createSocket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets().getSupportedCipherSuites();
    }
}
