package io.mqcontroller.raft.transport;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.net.Addresses;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing links to all peers: to the members of the configuration, and to peers that have dialled and are in no
 * configuration that is known here, for this member may be behind, and must answer them. Links are looked up by any
 * thread.
 */
final class PeerLinks implements AutoCloseable {
    /** Limit of links to unknown members. There are a few of those at most; more are strangers. */
    private static final int MAX_UNKNOWN = 16;

    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);

    private final PeerSettings settings;
    private final EventLoops loops;
    private final ExecutorService resolver;
    private final PeerLink.Observer observer;
    private final PeerSecurity security;
    private final Map<NodeId, PeerLink> named = new ConcurrentHashMap<>();
    private final Map<NodeId, PeerLink> unknown = new ConcurrentHashMap<>();
    private final Map<NodeId, Boolean> foundByFile = new ConcurrentHashMap<>();
    private boolean closed;

    PeerLinks(
            PeerSettings settings,
            EventLoops loops,
            ExecutorService resolver,
            PeerLink.Observer observer,
            PeerSecurity security) {
        this.settings = settings;
        this.loops = loops;
        this.resolver = resolver;
        this.observer = observer;
        this.security = security;
        settings.peers().forEach((peer, address) -> named.put(peer, open(peer, PeerAddresses.only(address))));
    }

    private PeerLink open(NodeId peer, PeerAddresses addresses) {
        return new PeerLink(settings, peer, addresses, loops, resolver, observer, security);
    }

    Optional<PeerLink> find(NodeId peer) {
        PeerLink link = named.get(peer);
        return Optional.ofNullable(link == null ? unknown.get(peer) : link);
    }

    /** Whether the configuration that is known here names this peer. */
    boolean isMember(NodeId peer) {
        return named.containsKey(peer);
    }

    /**
     * Keeps links to these members from now on, and to no others. An empty address stands for the one given at start.
     */
    synchronized void reach(SortedMap<NodeId, String> members) {
        if (closed) {
            return;
        }
        SortedMap<NodeId, PeerAddresses> addresses = new TreeMap<>();
        members.forEach((peer, text) ->
                addressOf(peer, text).ifPresent(address -> addresses.put(peer, withThatInFile(peer, address))));
        addresses.forEach((peer, known) -> {
            closeIf(unknown.remove(peer));
            PeerLink link = named.get(peer);
            if (link == null || !link.addresses().first().equals(known.first())) {
                closeIf(named.put(peer, open(peer, known)));
            }
        });
        named.keySet().stream()
                .filter(peer -> !members.containsKey(peer))
                .toList()
                .forEach(peer -> {
                    LOG.atInfo()
                            .addKeyValue("peer", peer)
                            .addKeyValue("cause", quoted("the configuration here does not name it"))
                            .log("event=peer_link_closed");
                    closeIf(named.remove(peer));
                });
    }

    private PeerAddresses withThatInFile(NodeId peer, InetSocketAddress address) {
        return new PeerAddresses(
                address, Optional.ofNullable(settings.peers().get(peer)).filter(inFile -> !inFile.equals(address)));
    }

    private Optional<InetSocketAddress> addressOf(NodeId peer, String text) {
        if (text.isEmpty()) {
            return Optional.ofNullable(settings.peers().get(peer));
        }
        Optional<InetSocketAddress> address = PeerAddress.parse(text);
        if (address.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("peer", peer)
                    .addKeyValue("address", quoted(RefusalLog.said(text)))
                    .log("event=peer_address_unusable");
        }
        return address;
    }

    /** A peer was let in, and names the address where it is reached. */
    synchronized void onHello(NodeId peer, String text) {
        PeerLink known = unknown.get(peer);
        if (closed || named.containsKey(peer) || known == null && unknown.size() >= MAX_UNKNOWN) {
            return;
        }
        PeerAddress.parse(text).ifPresent(address -> {
            if (known == null || !known.addresses().first().equals(address)) {
                closeIf(unknown.put(peer, open(peer, PeerAddresses.only(address))));
            }
        });
    }

    /** Remembers at which of this member's addresses a peer has found it. */
    void onDialled(NodeId peer, boolean byFile) {
        foundByFile.put(peer, byFile);
    }

    /**
     * The members, this one too, that have moved to the address of the file: as soon as one is known to have moved, all
     * that nobody has reached at the address in the log. Members that don't lead dial one another seldom.
     */
    SortedSet<NodeId> moved() {
        if (!foundByFile.containsValue(true) && named.values().stream().noneMatch(PeerLink::answeredByFile)) {
            return Collections.emptySortedSet();
        }
        SortedSet<NodeId> moved = new TreeSet<>();
        named.forEach((peer, link) -> {
            if (link.answeredByFile() || !link.hasAnswered()) {
                moved.add(peer);
            }
        });
        if (!foundByFile.containsValue(false)) {
            moved.add(settings.self());
        }
        return moved;
    }

    /** The other members of the configuration, as {@code host:port} by id. */
    Map<String, String> addresses() {
        Map<String, String> addresses = new TreeMap<>();
        named.forEach((peer, link) -> {
            InetSocketAddress address = link.addresses().first();
            addresses.put(peer.value(), Addresses.of(address.getHostString(), address.getPort()));
        });
        return addresses;
    }

    SortedMap<NodeId, Integer> formats() {
        SortedMap<NodeId, Integer> formats = new TreeMap<>();
        named.forEach((peer, link) -> {
            if (link.hasAnswered()) {
                formats.put(peer, link.format());
            }
        });
        return formats;
    }

    List<String> hostsOf(NodeId member) {
        Stream<String> hosts = member.equals(settings.self())
                ? Stream.concat(
                        Stream.of(Addresses.host(settings.address())),
                        named.values().stream()
                                .flatMap(link -> link.localHost().stream())
                                .sorted())
                : Stream.ofNullable(named.get(member)).flatMap(PeerLink::hosts);
        return hosts.distinct().toList();
    }

    int commonFormat() {
        return named.values().stream().mapToInt(PeerLink::provenFormat).reduce(Release.NEWEST_FORMAT, Math::min);
    }

    /** Dials the peers that are not connected. */
    void greet() {
        named.values().forEach(PeerLink::greet);
    }

    void redial() {
        named.values().forEach(PeerLink::redial);
    }

    private static void closeIf(PeerLink link) {
        if (link != null) {
            link.close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        named.values().forEach(PeerLink::close);
        unknown.values().forEach(PeerLink::close);
    }
}
