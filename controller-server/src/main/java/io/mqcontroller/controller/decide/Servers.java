package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.controller.state.Survival.Verdict;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Describes the controllers and the name servers at one moment, and finds those that run on a machine. It is immutable. */
@NullMarked
public final class Servers {
    private final String leader;
    private final Quorum controllers;
    private final NameServers nameServers;
    private final SortedMap<Server, String> drained;
    private final boolean recordsDrains;
    private final SortedMap<Server, Machine> machines = new TreeMap<>();

    /**
     * Holds what a drain stops besides replicas.
     *
     * @param machine all its known addresses; none unless a whole machine stops
     * @param possibly those whose addresses prove neither that they run there nor that they do not
     */
    public record Selection(Machine machine, List<Server> certainly, List<Server> possibly) {
        public static final Selection NONE = of(List.of());

        public static Selection of(List<Server> servers) {
            return new Selection(Machine.of(List.of()), servers, List.of());
        }

        /** Whether the replica has registered with one of the machine's addresses. */
        public boolean hosts(Replica replica) {
            return machine.has(replica.host());
        }
    }

    /**
     * @param controllers with the learners, which belong to neither majority
     * @param drained immutable; see {@code ClusterMetadata.drainedServers}
     * @param recordsDrains false while a controller cannot read those records
     */
    public Servers(
            String leader,
            Quorum controllers,
            NameServers nameServers,
            SortedMap<Server, String> drained,
            boolean recordsDrains) {
        this.leader = leader;
        this.controllers = controllers;
        this.nameServers = nameServers;
        this.drained = drained;
        this.recordsDrains = recordsDrains;
        // A drained name server stays known although no agent uses it, so that its drain can be ended.
        drained.keySet().stream().filter(server -> !server.isController()).forEach(this::addNameServer);
        nameServers.addresses().forEach(address -> addNameServer(Server.nameServer(address)));
        controllers.voters().forEach(member -> machines.put(Server.controller(member.id()), member.machine()));
    }

    private void addNameServer(Server server) {
        machines.put(server, Machine.of(List.of(Addresses.machine(server.name()))));
    }

    /** Where each server runs, the controllers first. */
    public SortedMap<Server, Machine> machines() {
        return Collections.unmodifiableSortedMap(machines);
    }

    /**
     * Selects the servers on a machine. A loopback address of brokers selects none, because a cluster on one host uses such addresses to
     * stand for several machines.
     *
     * @param name as the operator spells it. It also finds a drained server whose addresses are no longer known.
     */
    public Selection on(String name, Machine machine, boolean hasBrokers) {
        Machine located = controllers.locate(machine.withoutLoopback()).withoutLoopback();
        List<Server> certainly = new ArrayList<>();
        List<Server> possibly = new ArrayList<>();
        machines.forEach((server, own) -> {
            boolean byName =
                    name.equalsIgnoreCase(drained.get(server)) || (!hasBrokers && name.equalsIgnoreCase(own.name()));
            switch (byName ? Verdict.YES : own.isSameAs(located)) {
                case YES -> certainly.add(server);
                case UNKNOWN -> possibly.add(server);
                case NO -> {}
            }
        });
        return new Selection(located, certainly, possibly);
    }

    public List<Server> those(Predicate<Server> wanted) {
        return machines.keySet().stream().filter(wanted).toList();
    }

    public boolean isDrained(Server server) {
        return drained.containsKey(server);
    }

    public boolean isAvailable(Server server) {
        return server.isController()
                ? isMember(server, Quorum.Voter::available)
                : !nameServers.unavailable().contains(server.name());
    }

    public boolean votes(Server server) {
        return isMember(server, member -> member.incoming() || member.outgoing());
    }

    public boolean leads(Server server) {
        return server.equals(Server.controller(leader));
    }

    /** The zone that {@code controllerZones} gives the server, or "". */
    public String zoneOf(Server server) {
        return server.isController() ? controllers.zones().getOrDefault(server.name(), "") : "";
    }

    private boolean isMember(Server server, Predicate<Quorum.Voter> such) {
        return server.isController()
                && controllers.voters().stream()
                        .anyMatch(member -> member.id().equals(server.name()) && such.test(member));
    }

    public boolean recordsDrains() {
        return recordsDrains;
    }

    Quorum controllers() {
        return controllers;
    }

    NameServers nameServers() {
        return nameServers;
    }
}
