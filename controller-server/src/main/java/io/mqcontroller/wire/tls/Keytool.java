package io.mqcontroller.wire.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Makes keys with certificates, by the {@code keytool} that every Java runtime has. Takes about a second each. */
public final class Keytool {
    private static final long TIMEOUT_SECONDS = 60;
    private static final String SIGNER = "signer";
    private static final String MADE = "made";

    private Keytool() {}

    /**
     * What a certificate says.
     *
     * @param subject common name
     * @param names what else it stands for, as {@code keytool} writes it: {@code dns:…}, {@code ip:…}, {@code uri:…}
     * @param issuer whether it may sign others
     */
    public record Subject(String subject, List<String> names, int days, boolean issuer) {
        public Subject {
            names = List.copyOf(names);
        }
    }

    /** @param signer who signs it; empty: it signs itself */
    public static CertifiedKey make(Subject wanted, Optional<CertifiedKey> signer) throws IOException {
        Path folder = Files.createTempDirectory(
                "mqcontroller-key", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path store = folder.resolve("keys.p12");
        String password = new BigInteger(128, new SecureRandom()).toString(36);
        try {
            if (signer.isPresent()) {
                save(store, password, signer.get());
            }
            run(arguments(wanted, signer.isPresent(), store), password);
            return load(store, password);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the certificate of " + wanted.subject() + " cannot be created: " + e.getMessage(), e);
        } finally {
            Files.deleteIfExists(store);
            Files.deleteIfExists(folder);
        }
    }

    private static List<String> arguments(Subject wanted, boolean signed, Path store) {
        List<String> arguments = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                // It ends before the better compiler pays off, and takes half the CPU without it.
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                MADE,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-sigalg",
                "SHA256withECDSA",
                "-dname",
                "CN=" + wanted.subject().replaceAll("([,+=\"\\\\<>;])", "\\\\$1"),
                "-validity",
                Integer.toString(wanted.days()),
                // A clock that is a little slow must not find it invalid.
                "-startdate",
                "-1H",
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass:env",
                "KEYS_PASSWORD"));
        if (signed) {
            arguments.addAll(List.of("-signer", SIGNER));
        }
        if (wanted.issuer()) {
            arguments.addAll(List.of("-ext", "bc:critical=ca:true", "-ext", "ku:critical=keyCertSign,cRLSign"));
        } else {
            arguments.addAll(List.of("-ext", "ku:critical=digitalSignature", "-ext", "eku=serverAuth,clientAuth"));
        }
        if (!wanted.names().isEmpty()) {
            arguments.addAll(List.of("-ext", "san=" + String.join(",", wanted.names())));
        }
        return arguments;
    }

    private static void run(List<String> command, String password) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("KEYS_PASSWORD", password);
        // Options for the daemon, such as its heap, are none for this.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        Process process = builder.start();
        process.getOutputStream().close();
        try (InputStream output = process.getInputStream()) {
            String said = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException(command.get(0) + " can't make a certificate: " + said.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while a certificate was made", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static void save(Path store, String password, CertifiedKey signer)
            throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry(
                SIGNER, signer.key(), password.toCharArray(), signer.chain().toArray(new Certificate[0]));
        try (var out = Files.newOutputStream(store)) {
            keys.store(out, password.toCharArray());
        }
    }

    private static CertifiedKey load(Path store, String password) throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(new ByteArrayInputStream(Files.readAllBytes(store)), password.toCharArray());
        List<X509Certificate> chain = Arrays.stream(keys.getCertificateChain(MADE))
                .map(X509Certificate.class::cast)
                .toList();
        return new CertifiedKey((PrivateKey) keys.getKey(MADE, password.toCharArray()), chain);
    }
}
