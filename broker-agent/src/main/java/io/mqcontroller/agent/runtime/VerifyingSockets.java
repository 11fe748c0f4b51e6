package io.mqcontroller.agent.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Hands out a TLS socket only after its handshake is complete and {@link ControllerTrust} has accepted the other end. */
final class VerifyingSockets extends SSLSocketFactory {
    private final SSLSocketFactory sockets;
    private final ControllerTrust trust;

    VerifyingSockets(SSLSocketFactory sockets, ControllerTrust trust) {
        this.sockets = sockets;
        this.trust = trust;
    }

    private Socket verified(Socket socket) throws IOException {
        try {
            SSLSocket encrypted = (SSLSocket) socket;
            encrypted.startHandshake();
            trust.verify(encrypted.getSession());
            return encrypted;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return verified(sockets.createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return verified(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return verified(sockets.createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return verified(sockets.createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return verified(sockets.createSocket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }
}
