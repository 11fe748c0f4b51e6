package io.mqcontroller.server.port;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;

/** Says in words why a handshake failed: the runtime's message seldom names what would be right. */
final class HandshakeFailure {
    private HandshakeFailure() {}

    static String inWords(Throwable failure) {
        Throwable root = rootOf(failure);
        String message = String.valueOf(root.getMessage());
        if (root instanceof CertificateExpiredException) {
            return "its certificate has expired, " + message + "; renew the certificate";
        }
        if (root instanceof CertificateNotYetValidException) {
            return "its certificate is not valid yet, " + message + "; check the clocks";
        }
        if (isOfUnknownIssuer(root)) {
            return "its certificate is not signed by a CA in tls.server.trustCertPath";
        }
        // Newer runtimes put the name of the alert first.
        if (message.contains("Empty client certificate chain")) {
            return "it presents no certificate, and tls.server.need.client.auth is require: give it one with"
                    + " tls.client.certPath";
        }
        return message;
    }

    /** The last is said where one that is trusted has the same name, as after a second try to make an issuer. */
    private static boolean isOfUnknownIssuer(Throwable root) {
        String message = String.valueOf(root.getMessage());
        return root instanceof CertPathBuilderException
                || message.startsWith("Path does not chain")
                || message.startsWith("Signature does not match");
    }

    /** Netty wraps what a handshake says, sometimes twice. */
    private static Throwable rootOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}
