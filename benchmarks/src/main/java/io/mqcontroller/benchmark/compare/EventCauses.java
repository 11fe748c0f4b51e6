package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.CableFault;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.process.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Causes the events on one group, and ends them. */
final class EventCauses {
    private final ReplicaGroup group;
    private final @Nullable Network network;
    private int slaveFaults;

    /** @param network needed only for a partition or a lost machine */
    EventCauses(ReplicaGroup group, @Nullable Network network) {
        this.group = group;
        this.network = network;
    }

    /** The slaves take turns, because a master is slower to readmit a slave that it has evicted repeatedly. */
    Broker targetOf(ComparedEvent event, Broker master) {
        return event.strikesMaster() ? master : group.allBut(master).get(slaveFaults++ % 2);
    }

    MasterFault faultOf(ComparedEvent event, Broker target) {
        return switch (event) {
            case PRODUCER_STARTS -> throw new IllegalArgumentException("a start is no fault");
            case SLAVE_HANGS, MASTER_HANGS -> Fault.FROZEN;
            case SLAVE_KILLED, MASTER_KILLED, LARGE_MASTER_KILLED, NEW_SUCCESSOR -> Fault.KILLED;
            case MASTER_STOPPED -> Fault.ENDED;
            case SWITCHOVER -> new Switchover(group);
            case SLAVE_PARTITIONED, MASTER_PARTITIONED ->
                partitionFrom(network().allBut(target.host()));
            case MASTER_WITHOUT_CONTROLLERS ->
                partitionFrom(group.controllers().orElseThrow().nodes().stream()
                        .map(ControllerNode::host)
                        .toList());
            case MASTER_WITHOUT_SLAVES ->
                partitionFrom(group.allBut(target).stream().map(Broker::host).toList());
            case MASTER_AND_LEADER_KILLED ->
                new FaultWithLeader(event.title, group.controllers().orElseThrow(), Fault.KILLED);
            case MASTER_KILLED_LEADER_HANGS ->
                new FaultWithLeader(event.title, group.controllers().orElseThrow(), Fault.FROZEN);
            case MACHINE_LOST, MACHINE_LOST_WITH_LEADER -> new LostMachine(network());
        };
    }

    /** The settings decide whether a master without slaves continues alone, is replaced, or rejects writes, so that is not awaited. */
    void awaitReaction(ComparedEvent event, Broker target) {
        if (event != ComparedEvent.SWITCHOVER && event != ComparedEvent.MASTER_WITHOUT_SLAVES) {
            group.awaitContinuesWithout(target);
        }
        if (event == ComparedEvent.MASTER_STOPPED) {
            target.process().awaitExit(60);
        }
    }

    /** Leaves a broker that has exited stopped, unless a controller has failed with it. */
    void heal(ComparedEvent event, Broker target, MasterFault fault) {
        if (target.isRunning() || fault instanceof FaultWithLeader || event.isPartition() || event.losesMachine()) {
            fault.heal(target);
        }
    }

    private MasterFault partitionFrom(Collection<Host> hosts) {
        return new CableFault("partitioned", network(), broker -> hosts);
    }

    private Network network() {
        return Objects.requireNonNull(network);
    }

    /** Moves the master role to the next replica. */
    private record Switchover(ReplicaGroup group) implements MasterFault {
        @Override
        public String label() {
            return "switchover";
        }

        @Override
        public void strike(Broker master) {
            List<Broker> all = group.brokers();
            try {
                group.switchOver(master, all.get((all.indexOf(master) + 1) % all.size()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void heal(Broker master) {}
    }
}
