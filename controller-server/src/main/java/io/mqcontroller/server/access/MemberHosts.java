package io.mqcontroller.server.access;

import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Names the hosts of the controllers: by this controller's file, by its Raft log, and by what other members report. Without those reports,
 * a member that has missed a change of the membership would reject the new leader, and so never learn of the change. Any thread.
 */
@NullMarked
public final class MemberHosts {
    private final NodeId self;
    private final Map<NodeId, HostPort> inFile;
    private final Map<NodeId, String> reported = new ConcurrentHashMap<>();
    private volatile Supplier<Configuration> log = () -> Configuration.NONE;

    public MemberHosts(NodeId self, Map<NodeId, HostPort> inFile) {
        this.self = self;
        this.inFile = Map.copyOf(inFile);
    }

    public void watch(Supplier<Configuration> inForce) {
        log = inForce;
    }

    /** @param addresses as {@code host:port}, from a member that this controller has dialled */
    public void onReported(Map<NodeId, String> addresses) {
        reported.putAll(addresses);
    }

    Optional<String> ownHost() {
        return Optional.ofNullable(inFile.get(self)).map(HostPort::host);
    }

    /** The host of a member, also of one that was added after the file was written. */
    public Optional<String> hostOf(NodeId id) {
        return Optional.ofNullable(inFile.get(id))
                .or(() -> recorded(log.get(), id))
                .map(HostPort::host);
    }

    public boolean contains(String host) {
        return hosts().anyMatch(host::equals);
    }

    /** Without removed members, wherever they are still listed. Addresses for brokers do not count: they may be a load balancer's. */
    Stream<String> hosts() {
        Configuration now = log.get();
        Stream<NodeId> ids = Stream.of(inFile.keySet(), now.members().keySet(), reported.keySet())
                .flatMap(known -> known.stream());
        return ids.distinct()
                .filter(id -> !now.removed().contains(id))
                .flatMap(id -> Stream.concat(Stream.ofNullable(inFile.get(id)), recorded(now, id).stream()))
                .map(HostPort::host);
    }

    private Optional<HostPort> recorded(Configuration now, NodeId id) {
        return Optional.ofNullable(now.members().get(id))
                .map(member -> member.address().replaceFirst(",.*", ""))
                .or(() -> Optional.ofNullable(reported.get(id)))
                .flatMap(HostPort::read);
    }
}
