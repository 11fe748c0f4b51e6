package io.mqcontroller.shared.net;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads for whom a certificate stands: its alternative names, and its common name. */
public final class CertificateNames {
    /** Of alternative names: e-mail, DNS, URI and IP address, which all are texts. */
    private static final Set<Integer> TEXTS = Set.of(1, 2, 6, 7);

    private CertificateNames() {}

    public static List<String> of(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            if (alternatives != null) {
                for (List<?> name : alternatives) {
                    if (TEXTS.contains((Integer) name.get(0))) {
                        names.add((String) name.get(1));
                    }
                }
            }
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    names.add(String.valueOf(part.getValue()));
                }
            }
        } catch (CertificateParsingException | InvalidNameException unreadable) {
            return names;
        }
        return names;
    }
}
