package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.runtime.HostLookup;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.net.AddressRanges;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells which replicas the controllers have admitted to this group, and whether a connection comes from one of their machines. It looks at
 * sockets, never at PROXY headers, and may wait for the name service. It needs no controller, because the agent keeps the last view.
 */
public final class KnownReplicas {
    private static final int MAX_SIGNING_HOSTS = 256;
    private static final int MAX_PROVEN_HOSTS = 8;

    /** The replica from whose machine a connection comes, so that only its first request can wait for the name service. */
    private static final AttributeKey<Long> REPLICA = AttributeKey.valueOf("mqagent-replica");

    private final Supplier<List<ReplicaView>> views;
    private final Predicate<InetAddress> trusted;
    /** Oldest first. Behind NAT, or with several interfaces, a broker connects from another address than it has registered. */
    private final SequencedSet<InetAddress> signingHosts = new LinkedHashSet<>();

    private List<ReplicaView> lastView = List.of();
    private List<Known> known = List.of();

    /**
     * Holds a replica with what a new leader does not know yet.
     *
     * @param provenHosts those that the replica itself has shown to be its own, oldest first; guarded by the outer object
     */
    private record Known(
            ReplicaView view, String haAddress, PeerProfile profile, SequencedSet<InetAddress> provenHosts) {
        Known(ReplicaView view) {
            this(view, view.haAddress(), view.profile(), new LinkedHashSet<>());
        }

        Known with(ReplicaView next) {
            PeerProfile reported = view.agent() ? next.profile().orElse(profile) : next.profile();
            return next.address().equals(view.address())
                    ? new Known(next, next.haAddress().isEmpty() ? haAddress : next.haAddress(), reported, provenHosts)
                    : new Known(next, next.haAddress(), reported, new LinkedHashSet<>());
        }

        /**
         * Whether only a signature can identify this replica behind NAT: it is unmodified, or its agent has no token. A signature can be
         * replayed, but without an ACL such a broker shows the secret itself to any client.
         */
        boolean needsSignature() {
            return !view.agent() || (view.alive() && profile.tokenDigest().isEmpty());
        }
    }

    /** Trusts no other host. */
    public KnownReplicas(Supplier<List<ReplicaView>> views) {
        this(views, host -> false);
    }

    /** @param trusted whether a host is this broker's own, or one that the controllers trust */
    public KnownReplicas(Supplier<List<ReplicaView>> views, Predicate<InetAddress> trusted) {
        this.views = views;
        this.trusted = trusted;
    }

    private synchronized List<Known> all() {
        List<ReplicaView> view = views.get();
        if (!view.equals(lastView)) {
            lastView = view;
            known = view.stream()
                    .map(next -> withId(known, next.brokerId())
                            .map(earlier -> earlier.with(next))
                            .orElseGet(() -> new Known(next)))
                    .toList();
        }
        return known;
    }

    private static Optional<Known> withId(List<Known> replicas, long brokerId) {
        return replicas.stream()
                .filter(replica -> replica.view.brokerId() == brokerId)
                .findFirst();
    }

    /** True until this broker has registered. */
    boolean isEmpty() {
        return all().isEmpty();
    }

    Optional<ReplicaView> find(long brokerId) {
        return withId(all(), brokerId).map(Known::view);
    }

    /** The mode that a replica has reported to the controllers. Without a report it counts as able to encrypt. */
    ReplicationTlsMode tlsOf(long brokerId) {
        return withId(all(), brokerId).flatMap(replica -> replica.profile.tls()).orElse(ReplicationTlsMode.PERMISSIVE);
    }

    boolean isTrusted(InetAddress host) {
        return trusted.test(host);
    }

    /** Records that a request signed with the brokers' credentials came from this address. */
    synchronized void onSignedRequest(InetAddress source) {
        add(source, signingHosts, MAX_SIGNING_HOSTS);
    }

    /** Records the source of a request, if its token is that of a replica. */
    synchronized void onToken(String digest, InetAddress source) {
        all().stream()
                .filter(replica -> replica.profile.tokenDigest().equals(digest))
                .forEach(replica -> add(source, replica.provenHosts, MAX_PROVEN_HOSTS));
    }

    /** Whether the process of a replica has this token. */
    public boolean hasToken(String digest) {
        return all().stream().anyMatch(replica -> replica.profile.tokenDigest().equals(digest));
    }

    /** Records a host that the replica, asked at its registered address, has named as its own. */
    synchronized void onOwnHost(long brokerId, InetAddress host) {
        withId(all(), brokerId).ifPresent(replica -> add(host, replica.provenHosts, MAX_PROVEN_HOSTS));
    }

    private static void add(InetAddress host, SequencedSet<InetAddress> hosts, int limit) {
        hosts.addLast(host);
        if (hosts.size() > limit) {
            hosts.removeFirst();
        }
    }

    public boolean isFromAny(Channel channel) {
        List<Known> replicas = all();
        Long verified = channel.attr(REPLICA).get();
        if (verified != null && withId(replicas, verified).isPresent()) {
            return true;
        }
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote
                && channel.localAddress() instanceof InetSocketAddress local)) {
            return false;
        }
        Optional<Known> found = replicas.stream()
                .filter(replica -> hasUsed(replica, remote.getAddress()))
                .findFirst()
                .or(() -> replicas.stream()
                        .filter(replica -> listensAt(replica, remote.getAddress(), local.getAddress()))
                        .findFirst());
        found.ifPresent(replica -> channel.attr(REPLICA).set(replica.view.brokerId()));
        return found.isPresent();
    }

    /** Whether this is the machine of any replica. */
    public boolean hasHost(InetAddress host) {
        return all().stream()
                .anyMatch(replica ->
                        hasUsed(replica, host) || listensAt(replica, host, InetAddress.getLoopbackAddress()));
    }

    /** @param local this end of the connection */
    boolean isFrom(long brokerId, InetAddress remote, InetAddress local) {
        return withId(all(), brokerId)
                .filter(replica -> hasUsed(replica, remote) || listensAt(replica, remote, local))
                .isPresent();
    }

    private synchronized boolean hasUsed(Known replica, InetAddress source) {
        return (replica.needsSignature() && signingHosts.contains(source))
                || replica.provenHosts.contains(source)
                || replica.view.sourceHosts().stream()
                        .flatMap(host -> AddressRanges.literal(host).stream())
                        .anyMatch(source::equals);
    }

    private static boolean listensAt(Known replica, InetAddress remote, InetAddress local) {
        return leadsTo(replica.view.address(), remote, local) || leadsTo(replica.haAddress, remote, local);
    }

    private static boolean leadsTo(String address, InetAddress remote, InetAddress local) {
        // Within one machine the kernel chooses the source, whichever of the machine's addresses the replica has
        // registered.
        boolean fromThisMachine = remote.equals(local) || remote.equals(InetAddress.getLoopbackAddress());
        return HostLookup.leadsTo(address, host -> host.equals(remote) || (fromThisMachine && HostLookup.isOwn(host)));
    }
}
