package io.mqcontroller.wire.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Says in words why a connection failed: names of Java's exceptions tell an operator nothing. */
final class NetworkFailure {
    private NetworkFailure() {}

    static String inWords(IOException e) {
        String message = e.getMessage() == null ? "" : e.getMessage();
        if (e instanceof SocketTimeoutException) {
            return "timed out";
        } else if (e instanceof EOFException
                || message.startsWith("Broken pipe")
                || message.startsWith("Connection reset")) {
            return "the peer closed the connection";
        } else if (e instanceof NoRouteToHostException) {
            return "no route to host";
        } else if (e instanceof ConnectException && message.contains("refused")) {
            return "connection refused";
        } else if (e instanceof UnknownHostException && !message.contains(" ")) {
            return "unknown host " + message;
        } else if (e instanceof SSLException) {
            return "TLS failed: " + (message.isEmpty() ? "the peer aborted the handshake" : message);
        }
        return message.isEmpty() ? "the connection failed" : message;
    }
}
