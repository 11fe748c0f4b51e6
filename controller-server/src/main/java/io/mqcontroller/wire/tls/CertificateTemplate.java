package io.mqcontroller.wire.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.NullMarked;

/**
 * Describes a certificate, and issues it with a new P-256 key. Bouncy Castle only encodes: the JDK generates and signs, so no
 * security provider is added to a JVM that may also run RocketMQ's name server.
 *
 * @param names alternative names: URIs, IP addresses, and host names whose first label may be a wildcard
 * @param ca whether the certificate signs others; if not, it serves TLS servers and clients
 */
@NullMarked
public record CertificateTemplate(String commonName, List<String> names, int days, boolean ca) {
    /** A machine whose clock is a little slow must accept a new certificate. */
    private static final Duration BACKDATING = Duration.ofHours(1);

    private static final Instant LATEST_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");
    private static final String LABEL = "[A-Za-z0-9][A-Za-z0-9-]*";
    private static final SecureRandom RANDOM = new SecureRandom();

    public CertificateTemplate {
        names = List.copyOf(names);
    }

    /** @param signer the CA; empty for a self-signed certificate */
    public CertifiedKey issue(Optional<CertifiedKey> signer) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            X509v3CertificateBuilder builder =
                    builder(keys.getPublic(), signer.map(key -> key.chain().get(0)));
            addUsageAndNames(builder);
            ContentSigner signature = signature(signer.map(CertifiedKey::key).orElse(keys.getPrivate()));
            List<X509Certificate> chain = new ArrayList<>();
            chain.add(new JcaX509CertificateConverter().getCertificate(builder.build(signature)));
            signer.ifPresent(key -> chain.addAll(key.chain()));
            return new CertifiedKey(keys.getPrivate(), chain);
        } catch (GeneralSecurityException | OperatorCreationException | IllegalArgumentException e) {
            throw new IOException("the certificate of " + commonName + " cannot be created: " + e.getMessage(), e);
        }
    }

    private X509v3CertificateBuilder builder(PublicKey key, Optional<X509Certificate> issuer)
            throws IOException, GeneralSecurityException {
        Instant start = Instant.now().minus(BACKDATING);
        Instant end = start.plus(Duration.ofDays(days));
        if (end.isAfter(LATEST_EXPIRY)) {
            throw new IllegalArgumentException(days + " days end after the year 9999; choose a shorter validity");
        }
        X500Principal subject = new X500Principal("CN=" + Rdn.escapeValue(commonName));
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer.map(X509Certificate::getSubjectX500Principal).orElse(subject),
                new BigInteger(64, RANDOM).add(BigInteger.ONE),
                Date.from(start),
                Date.from(end),
                subject,
                key);
        builder.addExtension(
                Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
        if (issuer.isPresent()) {
            builder.addExtension(Extension.authorityKeyIdentifier, false, identifierOf(issuer.get()));
        }
        return builder;
    }

    /** Verifiers look for the identifier that the CA states, which need not be the usual hash of its key. */
    private static AuthorityKeyIdentifier identifierOf(X509Certificate issuer)
            throws IOException, GeneralSecurityException {
        byte[] stated = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        SubjectKeyIdentifier identifier = stated == null
                ? new JcaX509ExtensionUtils().createSubjectKeyIdentifier(issuer.getPublicKey())
                : SubjectKeyIdentifier.getInstance(JcaX509ExtensionUtils.parseExtensionValue(stated));
        return new AuthorityKeyIdentifier(identifier.getKeyIdentifier());
    }

    private void addUsageAndNames(X509v3CertificateBuilder builder) throws IOException {
        if (ca) {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        } else {
            KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        }
        if (!names.isEmpty()) {
            GeneralName[] encoded =
                    names.stream().map(CertificateTemplate::alternativeName).toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(encoded));
        }
    }

    /** Bouncy Castle encodes any text, so without these checks a malformed name would fail only in a handshake. */
    private static GeneralName alternativeName(String name) {
        if (name.contains("://")) {
            return new GeneralName(
                    GeneralName.uniformResourceIdentifier, URI.create(name).toASCIIString());
        }
        // A certificate holds an IPv6 address without brackets and zone.
        String address = name.replaceAll("^\\[|%.*|]$", "");
        if (IPAddress.isValid(address)) {
            return new GeneralName(GeneralName.iPAddress, address);
        }
        if (!name.matches("(\\*\\.)?" + LABEL + "(\\." + LABEL + ")*") || name.matches("[0-9]+(\\.[0-9]+){3}")) {
            throw new IllegalArgumentException("\"" + name
                    + "\" is invalid; use an IP address, or a host name of letters, digits, hyphens and dots");
        }
        return new GeneralName(GeneralName.dNSName, name);
    }

    private static ContentSigner signature(PrivateKey key) throws OperatorCreationException {
        if (!key.getAlgorithm().equals("EC")) {
            throw new IllegalArgumentException("the CA has an " + key.getAlgorithm()
                    + " key; use a CA with an EC key, or issue the certificate with the CA's own tools");
        }
        return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
    }
}
