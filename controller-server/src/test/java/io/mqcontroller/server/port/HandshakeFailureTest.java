package io.mqcontroller.server.port;

import static org.junit.jupiter.api.Assertions.assertTrue;

import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandshakeFailureTest {
    /** As Java 17.0.15 and 17.0.19 say it: a real handshake shows only the words of the runtime at hand. */
    @ParameterizedTest
    @ValueSource(strings = {"Empty client certificate chain", "(certificate_required) Empty client certificate chain"})
    void aMissingCertificateIsNamedWhateverTheRuntimePutsBefore(String message) {
        String words = HandshakeFailure.inWords(new SSLHandshakeException(message));

        assertTrue(words.startsWith("it presents no certificate"), words);
    }
}
