package io.mqcontroller.wire.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Reads private keys in the forms in which programs write them: PKCS#8, with a password or without, and the older ones for RSA
 * ({@code BEGIN RSA PRIVATE KEY}) and elliptic curves.
 */
final class PrivateKeys {
    private static final String KIND = "PRIVATE KEY";
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    private PrivateKeys() {}

    /**
     * The first key of a PEM file.
     *
     * @param fits the public key of its certificate, which says of which kind it is
     */
    static PrivateKey read(Path file, Optional<String> password, PublicKey fits) throws IOException {
        for (PemBlock block : PemBlock.read(file)) {
            if (block.kind().endsWith(KIND)) {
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
        return PemBlock.write(KIND, key.getEncoded());
    }

    private static byte[] pkcs8(PemBlock block, Path file, Optional<String> password, PublicKey fits)
            throws IOException {
        return switch (block.kind()) {
            case KIND -> block.content();
            case "ENCRYPTED " + KIND -> decrypt(block.content(), file, password);
            default -> {
                if (block.headers().contains("ENCRYPTED")) {
                    throw new IOException(
                            file + " uses a legacy encryption format; convert it with: openssl pkcs8 -topk8 -in " + file
                                    + " -out NEW_FILE");
                }
                yield wrapped(block.content(), fits);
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
    private static byte[] wrapped(byte[] key, PublicKey fits) {
        byte[] publicKey = fits.getEncoded();
        int begin = contentAt(publicKey, 0);
        int end = contentAt(publicKey, begin) + lengthAt(publicKey, begin);
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        parts.writeBytes(VERSION_0);
        parts.writeBytes(Arrays.copyOfRange(publicKey, begin, end));
        parts.writeBytes(element(OCTET_STRING, key));
        return element(SEQUENCE, parts.toByteArray());
    }

    private static byte[] element(int tag, byte[] content) {
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (content.length < 0x80) {
            element.write(content.length);
        } else if (content.length < 0x100) {
            element.write(0x81);
            element.write(content.length);
        } else {
            element.write(0x82);
            element.write(content.length >>> 8);
            element.write(content.length);
        }
        element.writeBytes(content);
        return element.toByteArray();
    }

    private static int contentAt(byte[] der, int element) {
        int length = der[element + 1] & 0xff;
        return element + 2 + (length < 0x80 ? 0 : length - 0x80);
    }

    private static int lengthAt(byte[] der, int element) {
        int length = der[element + 1] & 0xff;
        if (length < 0x80) {
            return length;
        }
        int sum = 0;
        for (int i = element + 2; i < contentAt(der, element); i++) {
            sum = sum << 8 | der[i] & 0xff;
        }
        return sum;
    }
}
