package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.shared.net.AddressRanges;
import io.mqcontroller.shared.net.Addresses;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a role may be sent to the address of a replica that nobody vouches for. The notice names no group, so any broker there
 * would obey it. Behind NAT, or with several interfaces, the address is not the replica's source. It then counts unless it leads to the
 * controller's own machine, or to a replica of another group.
 *
 * @param resolved the IP addresses of the names under which replicas are recorded
 */
@NullMarked
record NoticeTargets(Map<String, List<String>> resolved) {
    boolean mayNotify(ClusterMetadata state, GroupKey key, Replica replica) {
        List<String> sources = replica.binding().hosts();
        if (sources.isEmpty()) {
            return true;
        }
        List<String> targets = addressesOf(replica);
        if (targets.isEmpty() || sources.containsAll(targets)) {
            return !targets.isEmpty();
        }
        if (targets.stream().anyMatch(NoticeTargets::isLocal)) {
            return false;
        }
        int port = Addresses.port(replica.address());
        for (BrokerGroup group : state.groups().values()) {
            if (!group.key().equals(key)
                    && group.replicas().values().stream().anyMatch(other -> listensAt(other, targets, port))) {
                return false;
            }
        }
        return true;
    }

    private boolean listensAt(Replica replica, List<String> hosts, int port) {
        return Addresses.isValid(replica.address())
                && Addresses.port(replica.address()) == port
                && !(Collections.disjoint(hosts, replica.binding().hosts())
                        && Collections.disjoint(hosts, addressesOf(replica)));
    }

    /** The IP addresses behind the recorded address, each in one spelling; none while its name is not resolved. */
    private List<String> addressesOf(Replica replica) {
        if (!Addresses.isValid(replica.address())) {
            return List.of();
        }
        String host = Addresses.host(replica.address());
        return AddressRanges.literal(host)
                .map(address -> List.of(AddressRanges.spell(address)))
                .orElseGet(() -> resolved.getOrDefault(host, List.of()));
    }

    private static boolean isLocal(String host) {
        return AddressRanges.literal(host)
                .filter(address -> address.isLoopbackAddress() || address.isAnyLocalAddress())
                .isPresent();
    }
}
