package io.mqcontroller.agent.peers.tls;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Names why a replica rejects another's certificate. The codes go over the wire. */
@NullMarked
enum CertificateFault {
    NOT_VALID_NOW(1, "has expired or is not valid yet; renew it, and check both clocks"),
    OTHER_CA(2, "is not a server certificate of a trusted CA; compare tls.client.trustCertPath on both brokers"),
    OTHER_ROLE(3, "is not that of a broker of this cluster; check tls.server.certPath"),
    OTHER_GROUP(4, "is that of another group; check tls.server.certPath and brokerName");

    static final byte NONE = 0;

    final byte code;
    final String text;

    CertificateFault(int code, String text) {
        this.code = (byte) code;
        this.text = text;
    }

    static String textOf(byte code) {
        return Arrays.stream(values())
                .filter(fault -> fault.code == code)
                .map(fault -> fault.text)
                .findFirst()
                .orElse("has fault " + code + "; see the other broker's log");
    }
}
