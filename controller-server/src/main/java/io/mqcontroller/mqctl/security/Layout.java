package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Places the services on the machines, and rejects a placement that cannot run.
 *
 * @param services in the order in which a machine starts them
 * @param nameServers the value of {@code namesrvAddr}; empty if no machine runs one
 */
@NullMarked
record Layout(Map<Machine, List<Service>> services, String nameServers) {
    private static final List<String> BROKERS = List.of(Service.BROKER, Service.SECOND_BROKER);

    static SortedSet<String> groupsOf(List<Machine> machines) {
        return machines.stream()
                .flatMap(machine -> BROKERS.stream().flatMap(name -> machine.find(name).stream()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Layout of(
            List<Machine> machines, ControllerConfig cluster, ConfigTemplate controllers, List<BrokerGroup> groups)
            throws CallException {
        Map<Machine, NodeId> ids = controllersOf(machines, cluster);
        Optional<String> zones = zonesOf(ids);
        Map<Machine, List<Service>> placed = new LinkedHashMap<>();
        SortedSet<String> nameServers = new TreeSet<>();
        for (Machine machine : machines) {
            List<Service> services = new ArrayList<>();
            NodeId id = ids.get(machine);
            if (id != null) {
                HostPort address = Objects.requireNonNull(cluster.members().get(id));
                services.add(Service.controller(machine, RoleUri.CONTROLLER + "-" + id, address, controllers, zones));
            }
            if (machine.find(Machine.NAME_SERVER).isPresent()) {
                services.add(Service.nameServer(machine));
                nameServers.add(services.getLast().address(machine));
            }
            for (String name : BROKERS) {
                for (BrokerGroup group : groups) {
                    if (machine.find(name).filter(group.name()::equals).isPresent()) {
                        services.add(Service.broker(machine, name, group));
                    }
                }
            }
            check(machine, services);
            placed.put(machine, List.copyOf(services));
        }
        for (Machine machine : machines) {
            if (nameServers.isEmpty()
                    && !groupsOf(List.of(machine)).isEmpty()
                    && machine.find("broker.namesrvAddr").isEmpty()) {
                throw machine.error("its broker has no name server; add the word namesrv to some machines,"
                        + " or name other servers with \"* broker.namesrvAddr=HOST:PORT\"");
            }
        }
        return new Layout(placed, String.join(";", nameServers));
    }

    private static Map<Machine, NodeId> controllersOf(List<Machine> machines, ControllerConfig cluster)
            throws CallException {
        Map<Machine, NodeId> ids = new LinkedHashMap<>();
        for (Map.Entry<NodeId, HostPort> member : cluster.members().entrySet()) {
            String host = member.getValue().host();
            Machine machine = machines.stream()
                    .filter(candidate -> candidate.host().equalsIgnoreCase(host))
                    .findFirst()
                    .orElseThrow(() -> new CallException(
                            ExitCode.USAGE,
                            "the controller " + member.getKey() + " is on " + host + ", which --machines does not"
                                    + " list; add that machine, or correct controllerDLegerPeers"));
            if (ids.put(machine, member.getKey()) != null) {
                throw machine.error("it would run two controllers; give each its own machine, or omit --machines");
            }
        }
        return ids;
    }

    private static Optional<String> zonesOf(Map<Machine, NodeId> ids) {
        String zones = ids.entrySet().stream()
                .flatMap(entry -> entry.getKey().find("zone").map(zone -> entry.getValue() + ":" + zone).stream())
                .collect(Collectors.joining(";"));
        return zones.isEmpty() ? Optional.empty() : Optional.of(zones);
    }

    private static void check(Machine machine, List<Service> services) throws CallException {
        if (services.isEmpty()) {
            throw machine.error(
                    "it runs nothing; add namesrv or broker=GROUP, list it in controllerDLegerPeers, or remove it");
        }
        if (!machine.find("zone").orElse("none").matches("[\\w.-]{1,64}")) {
            throw machine.error("a zone has up to 64 letters, digits, dots, dashes and underscores");
        }
        Optional<String> javaHome = machine.find("java-home");
        if (javaHome.isPresent()) {
            Service.path(machine, javaHome.get());
        }
        Map<String, Service> users = new HashMap<>();
        for (Service service : services) {
            List<String> needs = Stream.of(
                            Stream.of("the certificate " + service.holder()),
                            service.ports().stream().map(port -> "port " + port),
                            service.stores().stream().map(Path::toString))
                    .flatMap(stream -> stream)
                    .toList();
            for (String need : needs) {
                Service other = users.put(need, service);
                if (other != null) {
                    throw machine.error(other.name() + " and " + service.name() + " would both use " + need
                            + "; give each its own group, ports and directories");
                }
            }
        }
    }
}
