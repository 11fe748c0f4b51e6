package io.mqcontroller.agent.core;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the controllers that their leader has named, and ranks them against the seeds, which are the addresses in {@code controllerAddr}.
 * Either may be useless: a seed may be a machine that is gone, and an advertised address may lie behind NAT or a load balancer.
 *
 * @param cluster their {@code controllerDLegerGroup}; empty if the leader runs 0.7.0
 * @param members the advertised addresses of the voters
 * @param direct whether the leader was reached at one of these, which proves that this broker can use them
 */
@NullMarked
public record ControllerList(String cluster, List<String> members, boolean direct) {
    public static final ControllerList NONE = new ControllerList("", List.of(), false);

    /** Bounds what a peer or a corrupt file can make a broker dial. */
    public static final int MAX_MEMBERS = 32;

    public ControllerList {
        members = List.copyOf(members);
    }

    /** The addresses that are dialled first. */
    public List<String> preferred(List<String> seeds) {
        return direct || seeds.isEmpty() ? members : seeds;
    }

    /** The other addresses. They are dialled only if the preferred ones lead to no leader, as after a restore on other machines. */
    public List<String> reserve(List<String> seeds) {
        List<String> preferred = preferred(seeds);
        return Stream.concat(seeds.stream(), members.stream())
                .filter(address -> !preferred.contains(address))
                .distinct()
                .toList();
    }
}
