package io.mqcontroller.wire.client;

import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The address of a controller, as users of the tool name it. */
public record Endpoint(String host, int port) {
    public Endpoint {
        Objects.requireNonNull(host, "host");
    }

    /** @throws CallException with {@link ExitCode#USAGE} if it is not {@code host:port} */
    public static Endpoint parse(String text) throws CallException {
        return HostPort.read(text)
                .map(address -> new Endpoint(address.host(), address.port()))
                .orElseThrow(() -> new CallException(
                        ExitCode.USAGE, "invalid endpoint \"" + text + "\"; expected " + HostPort.FORM));
    }

    /** Reads a list with commas or, as in {@code controllerAddr}, semicolons between the addresses. */
    public static List<Endpoint> parseAll(String text) throws CallException {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String part : text.split("[,;]")) {
            if (!part.isBlank()) {
                endpoints.add(parse(part.strip()));
            }
        }
        return endpoints;
    }

    @Override
    public String toString() {
        return Addresses.of(host, port);
    }
}
