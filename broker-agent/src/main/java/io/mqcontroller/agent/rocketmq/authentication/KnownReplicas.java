package io.mqcontroller.agent.rocketmq.authentication;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.runtime.HostLookup;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells which replicas the controllers know for this group, and whether a connection comes from one of their machines. It looks at
 * sockets, never at PROXY headers, and may wait for the name service.
 */
public final class KnownReplicas {
    private static final int MAX_SIGNING_HOSTS = 256;

    private final Supplier<List<ReplicaView>> replicas;
    /** Oldest first. Behind NAT, or with several interfaces, a broker connects from another address than it has registered. */
    private final Set<InetAddress> signingHosts = new LinkedHashSet<>();

    public KnownReplicas(Supplier<List<ReplicaView>> replicas) {
        this.replicas = replicas;
    }

    Optional<ReplicaView> find(long brokerId) {
        return replicas.get().stream()
                .filter(replica -> replica.brokerId() == brokerId)
                .findFirst();
    }

    /** Records that a request signed with the brokers' credentials came from this address. */
    synchronized void onSignedRequest(InetAddress source) {
        signingHosts.remove(source);
        signingHosts.add(source);
        if (signingHosts.size() > MAX_SIGNING_HOSTS) {
            signingHosts.remove(signingHosts.iterator().next());
        }
    }

    private synchronized boolean hasSigned(InetAddress source) {
        return signingHosts.contains(source);
    }

    public boolean isFromAny(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                && channel.localAddress() instanceof InetSocketAddress local
                && replicas.get().stream()
                        .anyMatch(replica -> isFrom(replica, remote.getAddress(), local.getAddress()));
    }

    /** @param local this end of the connection */
    boolean isFrom(ReplicaView replica, InetAddress remote, InetAddress local) {
        return hasSigned(remote)
                || leadsTo(replica.address(), remote, local)
                || leadsTo(replica.haAddress(), remote, local);
    }

    private static boolean leadsTo(String address, InetAddress remote, InetAddress local) {
        // Within one machine the kernel chooses the source, whichever of the machine's addresses the replica has
        // registered.
        boolean fromThisMachine = remote.equals(local) || remote.equals(InetAddress.getLoopbackAddress());
        try {
            for (InetSocketAddress registered : HostLookup.resolve(address)) {
                if (registered.getAddress().equals(remote) || (fromThisMachine && isOwn(registered.getAddress()))) {
                    return true;
                }
            }
            return false;
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean isOwn(InetAddress address) throws IOException {
        return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    }
}
