package io.mqcontroller.controller.status;

import io.mqcontroller.controller.api.ClusterSurvey;
import io.mqcontroller.controller.api.DrainMessages;
import io.mqcontroller.controller.decide.GroupStopRule;
import io.mqcontroller.controller.decide.Machine;
import io.mqcontroller.controller.decide.Servers;
import io.mqcontroller.controller.decide.Servers.Selection;
import io.mqcontroller.controller.decide.StopRule;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.MachinesReply;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the machines, what runs on each, and whether it may stop. The groups' parts of that answer are in their periodic statuses, so this
 * runs no rule for a group. It visits all replicas, and must not run on the controller loop.
 */
@NullMarked
public final class MachineList {
    private static final int MAX_REPLICAS = 100;
    private static final int PAGE_BYTES = 1 << 20;

    private final Servers servers;
    private final NavigableMap<String, Entry> machines = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final class Entry {
        final String name;
        final List<GroupStatus> groups = new ArrayList<>(1);
        final SortedSet<Server> shown = new TreeSet<>();
        Selection selection = Selection.NONE;

        Entry(String name) {
            this.name = name;
        }

        boolean hosts(ReplicaStatus replica) {
            return Addresses.isOn(replica.getAddress(), name);
        }

        Optional<PlaceSurvival> placeIn(GroupStatus group) {
            for (PlaceSurvival place : group.getPlacesList()) {
                if (place.getMachine().equalsIgnoreCase(name)) {
                    return Optional.of(place);
                }
            }
            return Optional.empty();
        }

        /** A status has found the controllers on the machine by its broker's source address too, which the view does not have. */
        Selection select() {
            Stream<String> ofControllers = groups.stream()
                    .limit(1)
                    .flatMap(group -> placeIn(group).stream())
                    .flatMap(place -> place.getControllersList().stream())
                    .flatMap(id -> Stream.ofNullable(servers.machines().get(Server.controller(id))))
                    .flatMap(machine -> machine.hosts().stream());
            return servers.on(
                    name,
                    Machine.of(Stream.concat(Stream.of(name), ofControllers).toList()),
                    !groups.isEmpty());
        }
    }

    public MachineList(ClusterSurvey survey) {
        servers = survey.servers();
        for (GroupStatus group : survey.view().groups().values()) {
            for (ReplicaStatus replica : group.getReplicasList()) {
                List<GroupStatus> there =
                        machines.computeIfAbsent(Addresses.machine(replica.getAddress()), Entry::new).groups;
                if (there.isEmpty() || !there.getLast().getGroup().equals(group.getGroup())) {
                    there.add(group);
                }
            }
        }
        Set<Server> placed = new HashSet<>();
        machines.values().forEach(machine -> show(machine, placed));
        servers.machines().forEach((server, machine) -> {
            if (!placed.contains(server) && !machine.name().isEmpty()) {
                Entry entry = machines.computeIfAbsent(machine.name(), Entry::new);
                // A loopback address may not select the server, but the list has no other name for its machine.
                entry.shown.add(server);
                show(entry, placed);
            }
        });
    }

    private static void show(Entry machine, Set<Server> placed) {
        machine.selection = machine.select();
        machine.shown.addAll(machine.selection.certainly());
        placed.addAll(machine.shown);
    }

    /** The machines after this name, as many as fit into a reply. */
    public MachinesReply page(String after) {
        MachinesReply.Builder page = MachinesReply.newBuilder();
        int bytes = 0;
        for (Entry machine : machines.tailMap(after, false).values()) {
            if (bytes >= PAGE_BYTES) {
                return page.setMore(true).build();
            }
            MachineStatus status = statusOf(machine);
            bytes += status.getSerializedSize();
            page.addMachines(status);
        }
        return page.build();
    }

    public Set<String> names() {
        return machines.keySet();
    }

    public Optional<MachineStatus> named(String name) {
        return Optional.ofNullable(machines.get(name)).map(this::statusOf);
    }

    private MachineStatus statusOf(Entry machine) {
        MachineStatus.Builder status = MachineStatus.newBuilder().setName(machine.name);
        StopRule rule = new StopRule(servers, machine.selection);
        for (GroupStatus group : machine.groups) {
            group.getReplicasList().stream().filter(machine::hosts).forEach(replica -> add(status, group, replica));
            Predicate<ReplicaStatus> other = replica -> !machine.hosts(replica);
            rule.add(
                    group.getGroup(),
                    machine.placeIn(group).map(PlaceSurvival::getStop).orElse(GroupStopRule.UNKNOWN),
                    () -> new StopRule.Absent(
                            addresses(group, other.and(ReplicaStatus::getDrained)),
                            addresses(group, other.and(replica -> !replica.getDrained() && !replica.getAlive()))));
        }
        for (Server server : machine.shown) {
            addZone(status, servers.zoneOf(server));
            if (server.isController()) {
                status.addControllers(DrainMessages.controller(servers, server));
            } else {
                status.addNameServers(DrainMessages.nameServer(servers, server));
            }
        }
        return status.setStop(rule.answer()).build();
    }

    private static void add(MachineStatus.Builder machine, GroupStatus group, ReplicaStatus replica) {
        boolean master = replica.getBrokerId() == group.getMaster();
        addZone(machine, replica.getZone());
        machine.setReplicaCount(machine.getReplicaCount() + 1)
                .setMasterCount(machine.getMasterCount() + (master ? 1 : 0))
                .setDrainedCount(machine.getDrainedCount() + (replica.getDrained() ? 1 : 0))
                .setDownCount(machine.getDownCount() + (replica.getAlive() ? 0 : 1));
        if (machine.getReplicasCount() < MAX_REPLICAS) {
            machine.addReplicasBuilder()
                    .setGroup(group.getGroup())
                    .setBrokerId(replica.getBrokerId())
                    .setAddress(replica.getAddress())
                    .setMaster(master)
                    .setLearner(replica.getLearner())
                    .setAlive(replica.getAlive())
                    .setDrained(replica.getDrained());
        }
    }

    private static void addZone(MachineStatus.Builder machine, String zone) {
        machine.setZone(machine.getZone().isEmpty() ? zone : machine.getZone());
    }

    private static List<String> addresses(GroupStatus group, Predicate<ReplicaStatus> wanted) {
        return group.getReplicasList().stream()
                .filter(wanted)
                .map(ReplicaStatus::getAddress)
                .toList();
    }
}
