package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.Machine;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.status.GroupInputs.OfReplica;
import io.mqcontroller.proto.controller.Flapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Holds a group's inputs without its name, epochs and addresses. Groups with the same shape get the same judgement, so a cluster of
 * 100,000 groups usually needs only a few.
 */
@NullMarked
record GroupShape(
        BrokerId master,
        List<BrokerId> syncStateSet,
        List<MessageLoss> losses,
        Optional<ElectionPause> pause,
        Lifecycle lifecycle,
        Flapping flapping,
        Optional<BrokerId> switchingTo,
        List<OfReplica> replicas,
        List<Seat> seats,
        Optional<GroupInputs.Checks> checks) {

    /**
     * Says what is recorded of a replica, and where it runs.
     *
     * @param machine its index in {@link #machinesOf}
     * @param controllers those that fail with its machine
     * @param sharedMachine its host and source if the group has replicas that share a machine, because a risk names that; otherwise ""
     */
    record Seat(
            boolean agent,
            boolean drained,
            long drainedAtWallMs,
            int machine,
            Quorum.Hit controllers,
            String sharedMachine) {}

    /** Empty while the replicas' offsets decide, which no other group shares. */
    static Optional<GroupShape> of(GroupInputs inputs, List<String> machines) {
        BrokerGroup group = inputs.group();
        if (inputs.logs().isPresent() || group.master().isEmpty()) {
            return Optional.empty();
        }
        List<Seat> seats = new ArrayList<>();
        for (Replica replica : group.replicas().values()) {
            String host = replica.host();
            String source = inputs.particulars().get(seats.size()).source();
            seats.add(new Seat(
                    replica.agent(),
                    replica.drained(),
                    replica.drainedAtWallMs(),
                    machines.indexOf(host),
                    inputs.cluster().leading()
                            ? inputs.cluster().quorum().on(Machine.ofBroker(host, source))
                            : Quorum.Hit.NONE,
                    machines.size() < group.replicas().size() ? host + " " + source : ""));
        }
        return Optional.of(new GroupShape(
                group.master().get(),
                List.copyOf(group.syncStateSet().members()),
                List.copyOf(group.losses()),
                inputs.pause(),
                inputs.lifecycle(),
                inputs.flapping(),
                inputs.switchingTo(),
                inputs.replicas(),
                seats,
                inputs.checks()));
    }

    /** The group's machines, in the order of {@code GroupStatus.places}. */
    static List<String> machinesOf(BrokerGroup group) {
        SortedSet<String> machines = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        group.replicas().values().forEach(replica -> machines.add(replica.host()));
        return List.copyOf(machines);
    }
}
