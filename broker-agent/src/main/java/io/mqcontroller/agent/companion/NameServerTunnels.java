package io.mqcontroller.agent.companion;

import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Keeps a {@link NameServerTunnel} open for each of the broker's name servers, and publishes the ports in the {@link Pulse}. One thread. */
@NullMarked
public final class NameServerTunnels {
    static final String HOST = "127.0.0.1";
    /** Covers the election and the new master's registration. Without a successor, producers must learn to avoid the group. */
    private static final long LINGER_MS = 5_000;

    private final Pulse pulse;
    private final Consumer<String> log;
    private final Map<String, NameServerTunnel> tunnels = new HashMap<>();

    public NameServerTunnels(Pulse pulse, Consumer<String> log) {
        this.pulse = pulse;
        this.log = log;
    }

    /** The broker's side: returns the tunnels' addresses by name server, for the list that it last told the companion. */
    static Map<String, String> published(Pulse pulse, List<String> nameServers) {
        Map<String, String> addresses = new HashMap<>();
        for (int slot = 0; slot < Math.min(nameServers.size(), Pulse.TUNNELS); slot++) {
            String nameServer = nameServers.get(slot);
            pulse.tunnelPort(slot, nameServer).ifPresent(port -> addresses.put(nameServer, HOST + ":" + port));
        }
        return addresses;
    }

    public void update(List<String> nameServers) {
        try {
            for (int slot = 0; slot < Pulse.TUNNELS; slot++) {
                String nameServer = slot < nameServers.size() ? nameServers.get(slot) : "";
                pulse.publishTunnel(slot, nameServer, Addresses.isValid(nameServer) ? portFor(nameServer) : 0);
            }
            for (Map.Entry<String, NameServerTunnel> tunnel : tunnels.entrySet()) {
                if (!nameServers.contains(tunnel.getKey())) {
                    tunnel.getValue().close();
                }
            }
            tunnels.keySet().retainAll(nameServers);
        } catch (IOException e) {
            log.accept("cannot listen on " + HOST + ", so routes will have no master between a kill and the election: "
                    + e);
        }
    }

    private int portFor(String nameServer) throws IOException {
        NameServerTunnel tunnel = tunnels.get(nameServer);
        if (tunnel == null) {
            tunnel = new NameServerTunnel(nameServer, LINGER_MS);
            tunnels.put(nameServer, tunnel);
        }
        return tunnel.port();
    }
}
