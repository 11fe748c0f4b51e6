package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Names what a call applies to. A request that is malformed, or names several kinds of target, is of no kind.
 *
 * @param machine the host part of addresses
 */
@NullMarked
record ActionTarget(Optional<GroupKey> group, Optional<BrokerId> replica, String machine, boolean all) {
    private static final ActionTarget NONE = new ActionTarget(Optional.empty(), Optional.empty(), "", false);

    /** No broker's connection has this number. */
    private static final ConnectionId NOT_A_BROKER = new ConnectionId(0);

    private static final int MAX_MACHINE_CHARS = 255;

    static ActionTarget of(Map<String, String> members) {
        String cluster = members.getOrDefault("cluster", "");
        String group = members.getOrDefault("group", "");
        String replica = members.getOrDefault("replica", "");
        String machine = members.getOrDefault("machine", "");
        boolean all = members.getOrDefault("all", "").equals("true");
        int kinds = (group.isEmpty() ? 0 : 1) + (machine.isEmpty() ? 0 : 1) + (all ? 1 : 0);
        if (kinds != 1
                || cluster.isEmpty() != group.isEmpty()
                || (!replica.isEmpty() && (group.isEmpty() || !replica.matches("[1-9][0-9]{0,17}")))
                || machine.length() > MAX_MACHINE_CHARS) {
            return NONE;
        }
        return new ActionTarget(
                group.isEmpty() ? Optional.empty() : Optional.of(new GroupKey(cluster, group)),
                replica.isEmpty() ? Optional.empty() : Optional.of(new BrokerId(Long.parseLong(replica))),
                machine,
                all);
    }

    /** Empty unless it is a replica or a machine. */
    Optional<Drain.Target> toDrain() {
        return machine.isEmpty()
                ? replica.map(id -> new Drain.OneReplica(group.orElseThrow(), id))
                : Optional.of(new Drain.WholeMachine(machine));
    }

    GroupRef ref() {
        GroupKey key = group.orElseThrow();
        return new GroupRef(Optional.of(key.cluster()), key.brokerName(), NOT_A_BROKER);
    }

    /** As it stands in the log. */
    @Override
    public String toString() {
        return group.map(key -> key + replica.map(id -> " broker " + id).orElse(""))
                .orElse(all ? "all groups" : machine.isEmpty() ? "" : "machine " + machine);
    }
}
