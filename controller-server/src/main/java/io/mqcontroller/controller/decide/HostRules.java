package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.shared.net.Addresses;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which host may speak for which replica in protected mode, and which hosts are recorded for a replica.
 *
 * <table>
 * <caption>Who is served, besides a sender that is vouched for</caption>
 * <tr><th>request</th><th>sender</th></tr>
 * <tr><td>for a replica</td><td>its own host; an agent with its secret; an admitted host, while the replica is down</td></tr>
 * <tr><td>for a new replica</td><td>the host of any replica; an admitted host; every host in the group's first hour</td></tr>
 * </table>
 *
 * @param sinceWallMs when admissions began in this cluster
 * @param resolved the IP addresses of the names under which replicas are recorded, unless they have both the agent and a {@link Binding}
 */
@NullMarked
public record HostRules(long sinceWallMs, long wallMs, Map<String, List<String>> resolved) {
    /** For running brokers to reach the leader after admissions have begun: three times RocketMQ's heartbeat timeout. */
    public static final long TRANSITION_MS = 30_000;

    /** More than a replica has paths to the controllers. */
    private static final int MAX_HOSTS = 8;

    /** Whether the sender may add a replica to the group. */
    public boolean mayAdd(BrokerGroup group, Origin origin) {
        return origin.vouched()
                || group.admission().isOpen(wallMs)
                || group.admission().admits(origin.host(), wallMs)
                || group.replicas().values().stream()
                        .anyMatch(replica -> hostsOf(replica).contains(origin.host()));
    }

    /** @param alive whether the replica is: an admitted host may take over only from a broker that is gone */
    public boolean maySpeakFor(BrokerGroup group, Replica replica, boolean alive, Origin origin) {
        // Hashes are compared, so the duration of the comparison tells nothing about the secret.
        return origin.vouched()
                || hostsOf(replica).contains(origin.host())
                || (!origin.secretHash().isEmpty()
                        && origin.secretHash().equals(replica.binding().secretHash()))
                || (!alive && group.admission().admits(origin.host(), wallMs));
    }

    /**
     * Whether a heartbeat from any host counts as that of a replica that was running before its host could be recorded: at the upgrade
     * of the controllers, or after they have lost their data. Behind NAT, or with several interfaces, nothing else identifies such a
     * broker, and a rejection would depose a healthy master. The first such heartbeat binds the replica.
     */
    public boolean isFirstHeartbeat(BrokerGroup group, Replica replica, String address) {
        return replica.binding().hosts().isEmpty()
                && replica.address().equals(address)
                && (group.admission().isOpen(wallMs)
                        || Admission.isRunning(sinceWallMs + TRANSITION_MS, TRANSITION_MS, wallMs));
    }

    /** The binding after an accepted registration at this address. A broker that has moved gives its former hosts up. */
    public static Binding afterRegistration(Replica before, String address, Origin origin) {
        Binding old = before.binding();
        boolean stays = before.address().equals(address) && old.hosts().contains(origin.host());
        return new Binding(stays ? old.hosts() : List.of(origin.host()), secretHashOf(old, origin));
    }

    /** The binding after an accepted heartbeat that names the recorded address. */
    public Binding afterHeartbeat(Replica replica, Origin origin) {
        Binding old = replica.binding();
        String secretHash = secretHashOf(old, origin);
        if (old.hosts().contains(origin.host())) {
            return secretHash.equals(old.secretHash()) ? old : new Binding(old.hosts(), secretHash);
        }
        return new Binding(
                Stream.concat(Stream.of(origin.host()), hostsOf(replica).stream())
                        .distinct()
                        .limit(MAX_HOSTS)
                        .toList(),
                secretHash);
    }

    private static String secretHashOf(Binding old, Origin origin) {
        return origin.secretHash().isEmpty() ? old.secretHash() : origin.secretHash();
    }

    /** A replica from before admissions began is at the host of its recorded address. */
    private List<String> hostsOf(Replica replica) {
        if (!replica.binding().hosts().isEmpty()) {
            return replica.binding().hosts();
        }
        String host = Addresses.host(replica.address());
        return needsLookUp(host) ? resolved.getOrDefault(host, List.of()) : List.of(host);
    }

    /** Whether a host is a name, or an IPv6 address, which has several spellings. */
    public static boolean needsLookUp(String host) {
        return !host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
    }
}
