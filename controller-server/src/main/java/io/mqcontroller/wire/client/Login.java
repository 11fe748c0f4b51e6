package io.mqcontroller.wire.client;

import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;

/**
 * How the operator's tool connects, and who it says it is.
 *
 * @param currentTls asked for each connection, because a controller reloads its files; empty: without encryption
 * @param checksHost whether the controller's certificate must be for the host that is dialled
 * @param user empty: it proves nothing beside a certificate
 * @param source the local address from which to dial a controller's address; empty: the system chooses
 */
public record Login(
        Supplier<Optional<SSLSocketFactory>> currentTls,
        boolean checksHost,
        Optional<User> user,
        Function<InetAddress, Optional<InetAddress>> source) {
    /** Neither encrypted nor proved. */
    public static final Login PLAIN = new Login(Optional.empty(), false, Optional.empty());

    public Login {
        Objects.requireNonNull(currentTls, "currentTls");
        Objects.requireNonNull(user, "user");
    }

    public Login(Optional<SSLSocketFactory> tls, boolean checksHost, Optional<User> user) {
        this(() -> tls, checksHost, user, controller -> Optional.empty());
    }

    /** A name and its secret. */
    public record User(String name, String secret) {
        /** Without the secret: it must not get into a log by accident. */
        @Override
        public String toString() {
            return name;
        }
    }
}
