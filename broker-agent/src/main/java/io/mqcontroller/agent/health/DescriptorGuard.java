package io.mqcontroller.agent.health;

import com.sun.management.UnixOperatingSystemMXBean;
import io.mqcontroller.agent.health.decide.DescriptorBudget;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Rejects new clients before they take the last file descriptors, which the store and the replicas need. For any thread. */
public final class DescriptorGuard {
    private static final long LOW_LIMIT = 10_000;

    /** Any client can pose as an agent until it is authenticated. */
    private static final int MAX_REPLICA_HOSTS = 64;

    private final LongSupplier limit;
    private final LongSupplier open;
    private final IntSupplier connections;
    private final Set<InetAddress> replicaHosts = ConcurrentHashMap.newKeySet();
    private volatile long others;

    /** @param open may be slow */
    public DescriptorGuard(LongSupplier limit, LongSupplier open, IntSupplier connections) {
        this.limit = limit;
        this.open = open;
        this.connections = connections;
    }

    public static DescriptorGuard ofThisProcess(IntSupplier connections) {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? new DescriptorGuard(
                        system::getMaxFileDescriptorCount, system::getOpenFileDescriptorCount, connections)
                : new DescriptorGuard(() -> Long.MAX_VALUE, () -> 0, connections);
    }

    public Optional<String> lowLimit() {
        long now = limit.getAsLong();
        return now < LOW_LIMIT
                ? Optional.of("this process may open only " + now
                        + " files, and each connection and queue file takes one; raise LimitNOFILE or ulimit -n")
                : Optional.empty();
    }

    public void onAgentRequest(InetAddress host) {
        if (replicaHosts.size() < MAX_REPLICA_HOSTS) {
            replicaHosts.add(host);
        }
    }

    /** Does not block. */
    public boolean admits(InetAddress host) {
        DescriptorBudget budget = budget();
        return replicaHosts.contains(host)
                ? budget.admitsReplica(connections.getAsInt())
                : budget.admitsClient(connections.getAsInt());
    }

    /** Takes a time that grows with the open files. */
    public void count() {
        try {
            // The larger count of connections, so that one that comes or goes meanwhile is not taken for a file.
            int before = connections.getAsInt();
            others = Math.max(0, open.getAsLong() - Math.max(before, connections.getAsInt()));
        } catch (InternalError noDescriptorToCountWith) {
            others = Math.max(others, limit.getAsLong() - connections.getAsInt());
        }
    }

    /** Why new clients are rejected now. */
    public Optional<String> problem() {
        DescriptorBudget budget = budget();
        int now = connections.getAsInt();
        return budget.admitsClient(now)
                ? Optional.empty()
                : Optional.of("it rejects new clients, because " + now + " connections and " + budget.others()
                        + " other files use most of its " + budget.limit()
                        + " file descriptors; stop the client that leaks connections, or raise LimitNOFILE");
    }

    private DescriptorBudget budget() {
        return new DescriptorBudget(limit.getAsLong(), others);
    }
}
