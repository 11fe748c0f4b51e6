package io.mqcontroller.agent.peers.authentication;

import java.util.Arrays;

/** Names why a master does not replicate to a connection. The codes go over the wire. */
enum Rejection {
    UNKNOWN_REPLICA(
            1,
            "the controllers know no replica with this id in the master's group; check the slave's brokerName and controllerAddr"),
    WRONG_CREDENTIALS(
            2,
            "the slave has not proved the master's innerClientAuthenticationCredentials; give both"
                    + " brokers the same credentials"),
    FOREIGN_ADDRESS(
            3,
            "the slave connects from an unknown address; give both brokers the same"
                    + " innerClientAuthenticationCredentials or, if they have none, add that address to the"
                    + " controllers' trustedHosts"),
    UNREACHABLE(
            4,
            "the slave does not authenticate, and its registered address does not respond;"
                    + " give it the master's innerClientAuthenticationCredentials, or let the master reach its port for clients"),
    PLAINTEXT(
            5,
            "the slave does not use TLS, and the master has replicationTls=enforcing; give the slave the current agent"
                    + " and a certificate"),
    DOWNGRADE(
            6,
            "the slave does not use TLS, although both brokers have certificates; \"mqctl group describe\" shows why"
                    + " their handshake fails");

    final int code;
    final String reason;

    Rejection(int code, String reason) {
        this.code = code;
        this.reason = reason;
    }

    static String reasonOf(long code) {
        return Arrays.stream(values())
                .filter(rejection -> rejection.code == code)
                .map(rejection -> rejection.reason)
                .findFirst()
                .orElse("cause " + code + "; see the master's broker.log");
    }
}
