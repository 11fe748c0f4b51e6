package io.mqcontroller.mqctl.roll;

import io.mqcontroller.controller.decide.Survivors;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.events.Events;
import io.mqcontroller.mqctl.group.status.GroupCheck;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The brokers of one machine, or a single broker, as one step of a roll. */
final class BrokerTarget implements RollTarget {
    private record Replica(GroupStatus group, ReplicaStatus details) {
        String name() {
            return "broker " + details.getBrokerId() + " of " + Groups.name(group.getGroup());
        }

        boolean isMaster() {
            return group.getMaster() == details.getBrokerId();
        }
    }

    private final Controllers controllers;
    private final String name;
    private final List<Replica> planned;
    /** The groups of all targets: a broker that fails after its own step must stop the roll too. */
    private final Set<GroupName> watched;

    private boolean drainedAMaster;

    private BrokerTarget(Controllers controllers, String name, List<Replica> planned, Set<GroupName> watched) {
        this.controllers = controllers;
        this.name = name;
        this.planned = planned;
        this.watched = watched;
    }

    /** Lists the targets on the selected hosts. Those with the fewest masters come first, which saves switchovers. */
    static List<RollTarget> plan(Controllers controllers, Predicate<String> hosts, boolean perBroker)
            throws CallException {
        SortedMap<String, List<Replica>> byName = new TreeMap<>();
        Set<GroupName> watched = new HashSet<>();
        for (Replica replica : replicasOf(Groups.all(controllers, "")).toList()) {
            String host = GroupReports.machineOf(replica.details()).toLowerCase(Locale.ROOT);
            if (hosts.test(host)) {
                byName.computeIfAbsent(perBroker ? replica.name() : host, name -> new ArrayList<>())
                        .add(replica);
                watched.add(replica.group().getGroup());
            }
        }
        return byName.entrySet().stream()
                .sorted(Comparator.comparingLong(entry ->
                        entry.getValue().stream().filter(Replica::isMaster).count()))
                .<RollTarget>map(entry -> new BrokerTarget(controllers, entry.getKey(), entry.getValue(), watched))
                .toList();
    }

    private static Stream<Replica> replicasOf(List<GroupStatus> groups) {
        return groups.stream()
                .flatMap(group -> group.getReplicasList().stream().map(details -> new Replica(group, details)));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Map<String, String> placeholders() {
        Replica first = planned.get(0);
        String address = first.details().getAddress();
        return Map.of(
                "host",
                Addresses.host(address),
                "port",
                Integer.toString(Addresses.port(address)),
                "group",
                first.group().getGroup().getBrokerName(),
                "id",
                Long.toString(first.details().getBrokerId()));
    }

    @Override
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>();
        for (Replica replica : planned) {
            ReplicaStatus details = replica.details();
            if (details.getDrained()) {
                obstacles.add(replica.name() + " is already drained; finish that maintenance, and undrain it");
            } else if (!details.getAlive()) {
                obstacles.add(replica.name() + " is down; start it, or remove it");
            } else if (!details.getAgent()) {
                obstacles.add(replica.name() + " runs without the agent, so it cannot switch over without loss");
            } else if (details.getRegisteredMs() == 0) {
                obstacles.add("the uptime of " + replica.name()
                        + " is unknown, because the leader has no heartbeat from it yet; try again in a moment");
            }
        }
        return obstacles;
    }

    @Override
    public List<String> downtime() {
        return planned.stream()
                .map(Replica::group)
                .distinct()
                .flatMap(group ->
                        whyNoWrites(group)
                                .map(why -> Groups.name(group.getGroup()) + " would reject writes: " + why)
                                .stream())
                .toList();
    }

    private Optional<String> whyNoWrites(GroupStatus group) {
        if (!others(group).hasMinimum()) {
            return Optional.of("it needs " + Plural.count(others(group).required(), "in-sync replica")
                    + ", and would have " + remaining(group));
        }
        return areOthersReadOnly(group)
                ? Optional.of("the brokerPermission of its other replicas forbids them")
                : Optional.empty();
    }

    /** No switchover goes to such a replica, so the master keeps its role until it stops. */
    private boolean areOthersReadOnly(GroupStatus group) {
        return group.getReplicasList().stream()
                .filter(replica -> !replica.getLearner() && !includes(group, replica))
                .allMatch(GroupCheck::isReadOnlySlave);
    }

    /** Counts replicas that are down as well, because the roll waits for them before this step. */
    private Survivors others(GroupStatus group) {
        return GroupReports.withOnly(group, replica -> !replica.getLearner() && !includes(group, replica));
    }

    private int remaining(GroupStatus group) {
        return others(group).members().size();
    }

    private boolean includes(GroupStatus group, ReplicaStatus replica) {
        return planned.stream()
                .anyMatch(own -> own.details().getBrokerId() == replica.getBrokerId()
                        && own.group().getGroup().equals(group.getGroup()));
    }

    private List<GroupStatus> groups() throws CallException {
        return Groups.all(controllers, "").stream()
                .filter(group -> watched.contains(group.getGroup()))
                .toList();
    }

    private Stream<Replica> ownAmong(List<GroupStatus> groups) {
        return replicasOf(groups).filter(replica -> includes(replica.group(), replica.details()));
    }

    private static Stream<String> troubles(GroupStatus group, Predicate<ReplicaStatus> selected) {
        return GroupCheck.OF_ROLL.troublesOf(group, selected).stream()
                .map(trouble -> Groups.name(group.getGroup()) + ": " + trouble);
    }

    @Override
    public Optional<String> checkOthers() throws CallException {
        return groups().stream()
                .filter(group -> remaining(group) > 0)
                .flatMap(this::troublesOfOthers)
                .findFirst();
    }

    /** A group whose downtime was allowed rejects writes while this target is down, which must not stop a resumed roll. */
    private Stream<String> troublesOfOthers(GroupStatus group) {
        Predicate<ReplicaStatus> others = replica -> !includes(group, replica);
        if (!others(group).hasMinimum() && GroupReports.has(group, Reason.TOO_FEW_IN_SYNC)) {
            return GroupCheck.OF_ROLL.troublesOfReplicas(group, others).stream()
                    .map(trouble -> Groups.name(group.getGroup()) + ": " + trouble);
        }
        return troubles(group, others);
    }

    @Override
    public Optional<String> drain() throws CallException {
        Optional<String> held = Optional.empty();
        // Slaves first, so that no master hands its role to another broker of this target.
        for (Replica replica : ownAmong(groups())
                .sorted(Comparator.comparing(Replica::isMaster))
                .toList()) {
            drainedAMaster |= replica.isMaster();
            for (DrainedReplica drained : setDrained(replica, true).getReplicasList()) {
                if (drained.getMaster() && !areOthersReadOnly(replica.group())) {
                    held = Optional.of(replica.name() + " is still master"
                            + (drained.getHindrance().isEmpty() ? "" : ": " + drained.getHindrance()));
                }
            }
        }
        return held;
    }

    @Override
    public boolean mayBeInRoutes(Duration refresh) {
        try {
            return drainedAMaster || wasMasterWithin(refresh);
        } catch (CallException unknown) {
            return true;
        }
    }

    /** A role may have moved just before this step: by a failover, an operator, or an interrupted roll. */
    private boolean wasMasterWithin(Duration time) throws CallException {
        // Without a leader's clock, every event counts as recent.
        long sinceWallMs = ClusterStatus.ask(controllers)
                .leader()
                .map(leader -> leader.getWallMs() - time.toMillis())
                .orElse(0L);
        for (Replica replica : planned) {
            if (Events.ask(controllers, Events.of(Groups.name(replica.group().getGroup()), Events.MAX_LIMIT)).stream()
                    .filter(event -> event.getKind() == EventKind.MASTER_CHANGED
                            && event.getMasterBefore() == replica.details().getBrokerId())
                    .anyMatch(event -> event.getAtWallMs() == 0 || event.getAtWallMs() >= sinceWallMs)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Optional<String> checkRestarted(long withinMs) throws CallException {
        for (Replica replica : ownAmong(groups()).toList()) {
            long uptimeMs = replica.details().getRegisteredMs();
            if (!replica.details().getAlive()) {
                return Optional.of(replica.name() + " is down");
            } else if (uptimeMs == 0 || uptimeMs > withinMs) {
                return Optional.of(replica.name() + " has not restarted");
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> checkRecovered() throws CallException {
        List<GroupStatus> groups = groups();
        Stream<String> unfit = ownAmong(groups)
                .filter(replica -> !replica.details().getLearner()
                        && !replica.details().getUnfit().isEmpty()
                        && !GroupCheck.isReadOnlySlave(replica.details()))
                .map(replica -> replica.name() + " is unfit to be master: "
                        + replica.details().getUnfit());
        return Stream.concat(groups.stream().flatMap(group -> troubles(group, replica -> true)), unfit)
                .findFirst();
    }

    @Override
    public void undrain() throws CallException {
        for (Replica replica : ownAmong(groups()).toList()) {
            setDrained(replica, false);
        }
    }

    private DrainReply setDrained(Replica replica, boolean drained) throws CallException {
        DrainRequest request = DrainRequest.newBuilder()
                .setGroup(replica.group().getGroup())
                .setBrokerId(replica.details().getBrokerId())
                .setDrained(drained)
                .build();
        return controllers
                .askLeader(false, () -> ClientFrame.newBuilder().setDrain(request))
                .getDrain();
    }
}
