package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.AccessSettings;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** A channel without a socket that seems to come from a given host. */
public final class RemoteChannel extends EmbeddedChannel {
    private final InetSocketAddress remote;

    public RemoteChannel(String host) {
        remote = new InetSocketAddress(InetAddress.ofLiteral(host), 40_000);
    }

    /** Knows no user, and trusts only the loopback addresses. */
    public static AccessControl accessIn(Demand mode) {
        return new AccessControl(
                "c",
                new AccessSettings(
                        mode, Optional.empty(), Optional.empty(), new TreeSet<>(), Optional.empty(), List.of()),
                new Users(Map.of()),
                new Enforcement(mode, false, 0),
                TrustedHosts.loopback(),
                channel -> List.of(),
                AccessObserver.NONE,
                () -> 0);
    }

    @Override
    public SocketAddress remoteAddress() {
        return remote;
    }
}
