package io.mqcontroller.wire.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * Reads private keys in the forms in which programs write them: PKCS#8, with a password or without, and the older ones for RSA
 * ({@code BEGIN RSA PRIVATE KEY}) and elliptic curves.
 */
final class PrivateKeys {
    private static final String KIND = "PRIVATE KEY";

    private PrivateKeys() {}

    /**
     * The first key of a PEM file.
     *
     * @param fits the public key of its certificate, which says of which kind it is
     */
    static PrivateKey read(Path file, Optional<String> password, PublicKey fits) throws IOException {
        for (PemObject block : PemFile.read(file)) {
            if (block.getType().endsWith(KIND)) {
                try {
                    byte[] pkcs8 = pkcs8(block, file, password, fits);
                    return KeyFactory.getInstance(fits.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
                } catch (GeneralSecurityException e) {
                    throw new IOException(
                            file + ": the key does not match its certificate's algorithm, " + fits.getAlgorithm() + ": "
                                    + e.getMessage(),
                            e);
                }
            }
        }
        throw new IOException(file + " contains no private key");
    }

    static String write(PrivateKey key) {
        return PemFile.write(KIND, key.getEncoded());
    }

    private static byte[] pkcs8(PemObject block, Path file, Optional<String> password, PublicKey fits)
            throws IOException {
        return switch (block.getType()) {
            case KIND -> block.getContent();
            case "ENCRYPTED " + KIND -> decrypt(block.getContent(), file, password);
            default -> {
                // Only an encrypted key has headers.
                if (!block.getHeaders().isEmpty()) {
                    throw new IOException(
                            file + " uses a legacy encryption format; convert it with: openssl pkcs8 -topk8 -in " + file
                                    + " -out NEW_FILE");
                }
                yield wrapped(block.getContent(), fits);
            }
        };
    }

    private static byte[] decrypt(byte[] content, Path file, Optional<String> password) throws IOException {
        if (password.isEmpty()) {
            throw new IOException(file + " is encrypted, but no password is configured");
        }
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(content);
            // Of the newer scheme only the parameters say which algorithms it consists of.
            String algorithm =
                    info.getAlgName().equals("PBES2") ? info.getAlgParameters().toString() : info.getAlgName();
            SecretKey key = SecretKeyFactory.getInstance(algorithm)
                    .generateSecret(new PBEKeySpec(password.get().toCharArray()));
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
            return info.getKeySpec(cipher).getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    file + ": the password is wrong, or this Java runtime cannot decrypt the key: " + e, e);
        }
    }

    /** Puts a key of an older form into PKCS#8, whose description of the algorithm the certificate has as well. */
    private static byte[] wrapped(byte[] key, PublicKey fits) throws IOException {
        return new PrivateKeyInfo(
                        SubjectPublicKeyInfo.getInstance(fits.getEncoded()).getAlgorithm(), key)
                .getEncoded();
    }
}
