package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.machine.DrainClient;
import io.mqcontroller.mqctl.machine.MachinesCommand;
import io.mqcontroller.mqctl.machine.Replicas;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The brokers of one machine, or a single broker, as a target of a roll. */
final class BrokerTarget implements RollTarget {
    private record Replica(GroupStatus group, ReplicaStatus details) {
        Replicas.Id id() {
            return Replicas.Id.of(group, details);
        }

        String host() {
            return GroupReports.machineOf(details).toLowerCase(Locale.ROOT);
        }

        boolean isMaster() {
            return group.getMaster() == details.getBrokerId();
        }

        boolean waitsForRestart() {
            return details.getSettings().getPendingRestartCount() > 0;
        }
    }

    /**
     * Selects the brokers of a roll.
     *
     * @param perBroker whether each broker is a target, instead of each machine
     * @param onlyPending whether to leave out the targets in which no replica waits for a restart
     * @param recorded tells by its name whether a target is in the progress file; it stays in the roll after its restart
     */
    record Scope(Predicate<String> hosts, boolean perBroker, boolean onlyPending, Predicate<String> recorded) {}

    private final String name;
    private final List<Replica> planned;
    private final DrainClient client;
    private final Replicas replicas;
    /** With {@code --pending-restart}, the command may spare the machine's other brokers. */
    private final Replicas mustRestart;
    /** The groups of all targets: a broker that fails after its own step must stop the roll too. */
    private final Set<GroupName> watched;

    private BrokerTarget(
            String name, List<Replica> planned, DrainClient client, boolean onlyPending, Set<GroupName> watched) {
        this.name = name;
        this.planned = planned;
        this.client = client;
        this.watched = watched;
        replicas = Replicas.of(planned.stream().map(Replica::id));
        mustRestart = Replicas.of(planned.stream()
                .filter(replica -> !onlyPending
                        || replica.waitsForRestart()
                        || !replica.details().getAlive())
                .map(Replica::id));
    }

    /** Lists the targets. Those with the fewest masters come first, which saves switchovers. */
    static List<RollTarget> plan(Controllers controllers, Scope scope) throws CallException {
        SortedMap<String, List<Replica>> byName = replicasOf(Groups.all(controllers, ""))
                .filter(replica -> scope.hosts().test(replica.host()))
                .collect(Collectors.groupingBy(
                        replica -> scope.perBroker() ? replica.id().toString() : replica.host(),
                        TreeMap::new,
                        Collectors.toList()));
        if (scope.onlyPending()) {
            byName.entrySet()
                    .removeIf(entry -> !scope.recorded().test(entry.getKey())
                            && entry.getValue().stream().noneMatch(Replica::waitsForRestart));
        }
        Set<GroupName> watched = byName.values().stream()
                .flatMap(List::stream)
                .map(replica -> replica.group().getGroup())
                .collect(Collectors.toSet());
        Predicate<String> brokersOnly = scope.perBroker() ? _ -> true : brokersOnly(controllers);
        List<BrokerTarget> targets = new ArrayList<>();
        byName.forEach((name, planned) -> {
            Replicas.Id first = planned.getFirst().id();
            DrainRequest.Builder selection = scope.perBroker()
                    ? DrainRequest.newBuilder().setGroup(first.group()).setBrokerId(first.brokerId())
                    : DrainRequest.newBuilder().setMachine(name).setBrokersOnly(brokersOnly.test(name));
            targets.add(new BrokerTarget(
                    name, planned, new DrainClient(controllers, selection.build()), scope.onlyPending(), watched));
        });
        targets.sort(Comparator.comparingLong(
                target -> target.planned.stream().filter(Replica::isMaster).count()));
        return List.copyOf(targets);
    }

    /**
     * The command may reboot the machine, so a roll drains all of it. The exceptions are machines with half of the voters or more, or with
     * all name servers. The cluster never survives their stop, and yet their brokers must be able to restart.
     */
    private static Predicate<String> brokersOnly(Controllers controllers) throws CallException {
        List<MachineStatus> machines;
        try {
            machines = MachinesCommand.ask(controllers);
        } catch (CallException e) {
            if (e.hasStatus(StatusCode.UNSUPPORTED)) {
                return _ -> true;
            }
            throw e;
        }
        long voters = machines.stream().mapToLong(BrokerTarget::voters).sum();
        int nameServers =
                machines.stream().mapToInt(MachineStatus::getNameServersCount).sum();
        return machines.stream()
                .filter(machine -> (voters > 0 && 2 * voters(machine) >= voters)
                        || (nameServers > 0 && machine.getNameServersCount() == nameServers))
                .map(machine -> machine.getName().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet())::contains;
    }

    private static long voters(MachineStatus machine) {
        return machine.getControllersList().stream()
                .filter(DrainedController::getVotes)
                .count();
    }

    /** Returns which broker has not said yet whether the newest settings need its restart. */
    static Optional<String> checkSettingsReported(Controllers controllers, Predicate<String> hosts)
            throws CallException {
        return replicasOf(Groups.all(controllers, ""))
                .filter(replica ->
                        hosts.test(replica.host()) && replica.details().getAlive())
                .filter(replica -> replica.details().getSilentMs() < 0
                        || replica.details().getSettings().getState().equals("APPLYING"))
                .map(replica -> replica.id() + " has not reported the newest settings yet")
                .findFirst();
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
        Replica first = planned.getFirst();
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
    public DrainClient client() {
        return client;
    }

    @Override
    public Replicas replicas() {
        return replicas;
    }

    @Override
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>();
        for (Replica replica : planned) {
            ReplicaStatus details = replica.details();
            if (details.getDrained()) {
                obstacles.add(replica.id() + " is already drained; finish that maintenance, and undrain it");
            } else if (!details.getAlive()) {
                obstacles.add(replica.id() + " is down; start it, or remove it");
            } else if (!details.getAgent()) {
                obstacles.add(replica.id() + " runs without the agent, so it cannot switch over without loss");
            } else if (details.getRegisteredMs() == 0) {
                obstacles.add("the uptime of " + replica.id()
                        + " is unknown, because the leader has no heartbeat from it yet; try again in a moment");
            }
        }
        return obstacles;
    }

    private List<GroupStatus> groups() throws CallException {
        return Groups.all(client.controllers(), "").stream()
                .filter(group -> watched.contains(group.getGroup()))
                .toList();
    }

    @Override
    public Optional<String> checkOthers(Replicas stopping) throws CallException {
        return stopping.troubleOfOthers(groups());
    }

    /** A roll may be the way in which an operator makes a group read-only. The last writable replica must then restart too. */
    @Override
    public boolean overrides(DrainReply rejection) throws CallException {
        StopAnswer answer = rejection.getStop();
        if (answer.getMoreObstacles() > 0
                || !answer.getObstaclesList().stream()
                        .allMatch(obstacle -> obstacle.getCode().startsWith("WRITES_"))) {
            return false;
        }
        Set<GroupName> closed = groups().stream()
                .filter(group -> !replicas.othersIn(group).isEmpty() && replicas.mustKeepMaster(group))
                .map(GroupStatus::getGroup)
                .collect(Collectors.toSet());
        return answer.getObstaclesList().stream().allMatch(obstacle -> closed.contains(obstacle.getGroup()));
    }

    @Override
    public DrainReply drain(boolean allowDowntime) throws CallException {
        return client.begin(allowDowntime);
    }

    @Override
    public Optional<String> checkRestarted(long withinMs) throws CallException {
        return mustRestart.whyNotRestarted(groups(), withinMs);
    }

    @Override
    public Optional<String> checkRecovered() throws CallException {
        List<GroupStatus> groups = groups();
        return replicas.whyNotRecovered(groups).or(() -> replicas.troubleOfOthers(groups));
    }
}
