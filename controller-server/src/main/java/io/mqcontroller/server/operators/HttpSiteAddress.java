package io.mqcontroller.server.operators;

import io.mqcontroller.shared.net.Addresses;
import java.util.Map;

/** Works out where the HTTP port of a controller is reached. */
public final class HttpSiteAddress {
    private HttpSiteAddress() {}

    /**
     * The address without a path, for instance {@code http://10.0.0.1:9880}; empty if it has no such port.
     *
     * @param host of the controller's other port
     * @param values the controller's configuration
     */
    public static String of(String host, Map<String, String> values) {
        String port = values.getOrDefault("httpListenPort", "0");
        String listens = values.getOrDefault("httpListenHost", "");
        if (port.equals("0")) {
            return "";
        }
        boolean everywhere = listens.isEmpty() || listens.equals("0.0.0.0") || listens.equals("::");
        String reached = everywhere ? host : listens;
        String scheme = "enforcing".equalsIgnoreCase(values.get("httpTlsMode")) ? "https://" : "http://";
        return scheme + Addresses.of(reached, Integer.parseInt(port));
    }
}
