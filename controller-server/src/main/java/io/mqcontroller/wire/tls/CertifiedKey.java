package io.mqcontroller.wire.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A private key with its certificate: what somebody presents who is asked who he is.
 *
 * @param chain the certificate, and behind it those between it and its issuer
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    public CertifiedKey {
        Objects.requireNonNull(key, "key");
        chain = List.copyOf(chain);
    }

    /**
     * Reads both from PEM files.
     *
     * @throws IOException that names the file and what is wrong with it, also if the two don't fit together
     */
    public static CertifiedKey read(Path certificate, Path keyFile, Optional<String> password) throws IOException {
        List<X509Certificate> chain = Certificates.read(certificate);
        PrivateKey key = PrivateKeys.read(keyFile, password, chain.get(0).getPublicKey());
        CertifiedKey read = new CertifiedKey(key, chain);
        if (!read.fits()) {
            throw new IOException(keyFile + " is not the key of the first certificate in " + certificate + ", "
                    + chain.get(0).getSubjectX500Principal());
        }
        return read;
    }

    /** The text of a PEM file with the key. */
    public String writtenKey() {
        return PrivateKeys.write(key);
    }

    private boolean fits() throws IOException {
        String algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null) {
            return true;
        }
        byte[] text = "a test".getBytes(StandardCharsets.US_ASCII);
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(chain.get(0).getPublicKey());
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            throw new IOException("the key cannot be used: " + e.getMessage(), e);
        }
    }

    /** Without the key: it must not get into a log by accident. */
    @Override
    public String toString() {
        return "key of " + chain.get(0).getSubjectX500Principal();
    }
}
