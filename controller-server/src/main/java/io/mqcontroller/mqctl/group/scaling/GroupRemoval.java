package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.client.ChildProcess;
import io.mqcontroller.mqctl.client.CommandTemplate;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stops the brokers of a drained group, and removes it from the controllers if they know it. */
record GroupRemoval(Session session, List<Stop> stops, Optional<GroupName> registered) {

    /** @param running false if the broker is down, so that its machine may not respond */
    record Stop(List<String> command, boolean running) {}

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    /** Slaves stop first, so that none is elected. The command also runs for replicas that are down, which a supervisor would start. */
    static GroupRemoval plan(Session session, Routes.Group group, CommandTemplate stop) throws CallException {
        Optional<GroupStatus> known = Groups.matching(session.controllers(), group.toString()).getGroupsList().stream()
                .findFirst();
        Map<Endpoint, Boolean> brokers = new LinkedHashMap<>();
        group.slaves().forEach(slave -> brokers.put(slave, true));
        if (known.isEmpty()) {
            group.master().ifPresent(master -> brokers.put(master, true));
        }
        // The name servers may list the master under a virtual IP.
        for (ReplicaStatus replica : known.map(GroupRemoval::masterLast).orElse(List.of())) {
            Endpoint address = Endpoint.parse(replica.getAddress());
            brokers.remove(address);
            brokers.put(address, replica.getAlive());
        }
        Map<List<String>, Boolean> commands = new LinkedHashMap<>();
        for (Map.Entry<Endpoint, Boolean> broker : brokers.entrySet()) {
            Endpoint address = broker.getKey();
            commands.merge(
                    stop.expand(Map.of(
                            "host", address.host(), "port", Integer.toString(address.port()), "group", group.name())),
                    broker.getValue(),
                    Boolean::logicalOr);
        }
        return new GroupRemoval(
                session,
                commands.entrySet().stream()
                        .map(command -> new Stop(command.getKey(), command.getValue()))
                        .toList(),
                known.map(GroupStatus::getGroup));
    }

    private static List<ReplicaStatus> masterLast(GroupStatus group) {
        return group.getReplicasList().stream()
                .sorted(Comparator.comparing(replica -> replica.getBrokerId() == group.getMaster()))
                .toList();
    }

    void run() throws CallException {
        String rest = "the group is drained; repeat the command, or stop its brokers"
                + registered
                        .map(group -> ", and run \"mqctl group clean " + Groups.name(group) + " --all --yes\"")
                        .orElse("");
        for (Stop stop : stops) {
            String command = String.join(" ", stop.command());
            session.waiting().say("running " + command);
            try {
                ChildProcess.run(stop.command(), STOP_TIMEOUT, session.err());
            } catch (CallException e) {
                if (stop.running()) {
                    throw new CallException(e.exitCode(), command + ": " + e.getMessage() + "; " + rest);
                }
                session.err().println("warning: " + command + ": " + e.getMessage() + "; that broker was not running");
            }
        }
        if (registered.isPresent()) {
            session.waiting().poll(Waiting.patiently(() -> clean(registered.get())), STOP_TIMEOUT, rest);
        }
    }

    /** The controllers reject this while a replica is alive, or the master's lease runs. */
    private Optional<String> clean(GroupName group) throws CallException {
        try {
            session.controllers()
                    .askLeader(
                            true,
                            () -> ClientFrame.newBuilder()
                                    .setOperator(OperatorRequest.newBuilder()
                                            .setCleanGroup(CleanGroupRequest.newBuilder()
                                                    .setGroup(group))));
            return Optional.empty();
        } catch (CallException e) {
            if (e.exitCode() != ExitCode.PRECONDITION) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
