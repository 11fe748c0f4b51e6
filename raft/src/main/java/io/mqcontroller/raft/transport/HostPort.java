package io.mqcontroller.raft.transport;

import io.mqcontroller.shared.net.Addresses;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** An address to connect to. The host is a name or an IP address; it is resolved only when it is used. */
public record HostPort(String host, int port) {
    /** What an address must be, for messages to users. */
    public static final String FORM = "host:port, such as 10.0.0.1:9877";

    private static final int MAX_PORT = 65_535;

    public HostPort {
        Objects.requireNonNull(host, "host");
        if (host.isBlank() || !Addresses.isHost(host, host.length())) {
            throw new IllegalArgumentException("host \"" + host + "\" must be a name or an address");
        }
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("port " + port + " must be from 1 to " + MAX_PORT);
        }
    }

    /**
     * Reads {@code host:port} as a person wrote it; an IPv6 address must stand in brackets.
     *
     * @throws IllegalArgumentException if it is none; the message says what would be right
     */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("must be " + FORM);
        }
        String host = text.substring(0, colon);
        if (Addresses.withoutBrackets(host).equals(host) && host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("an IPv6 address must stand in brackets, such as [::1]:9877");
        }
        int port;
        try {
            port = Integer.parseInt(text.substring(colon + 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("must be host:port with a port from 1 to " + MAX_PORT, e);
        }
        return new HostPort(Addresses.withoutBrackets(host), port);
    }

    /**
     * Reads {@code host:port} as a program sent or recorded it; brokers write IPv6 addresses without brackets.
     *
     * @return empty if it is none
     */
    public static Optional<HostPort> read(String text) {
        return Addresses.isValid(text) && !Addresses.host(text).isEmpty()
                ? Optional.of(new HostPort(Addresses.host(text), Addresses.port(text)))
                : Optional.empty();
    }

    /** Whether the text has the form {@code host:port}. */
    public static boolean isHostPort(String text) {
        return Addresses.isValid(text);
    }

    /** Whether only this machine can reach it, judged by its text: nothing is looked up. */
    public boolean isLoopback() {
        String name = host.toLowerCase(Locale.ROOT);
        return name.equals("localhost")
                || name.endsWith(".localhost")
                || name.matches("127(\\.\\d{1,3}){3}")
                || name.equals("::1")
                || name.equals("0:0:0:0:0:0:0:1");
    }

    /** Whether it is the "any" address, which can be listened on but not connected to. */
    public boolean isWildcard() {
        return host.equals("0.0.0.0") || host.equals("::") || host.equals("0:0:0:0:0:0:0:0");
    }

    public InetSocketAddress unresolved() {
        return InetSocketAddress.createUnresolved(host, port);
    }

    @Override
    public String toString() {
        return Addresses.of(host, port);
    }
}
