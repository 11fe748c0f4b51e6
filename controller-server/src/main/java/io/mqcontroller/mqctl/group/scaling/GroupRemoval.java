package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.Routes;
import io.mqcontroller.mqctl.client.ChildProcess;
import io.mqcontroller.mqctl.client.CommandTemplate;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.GroupReports;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stops the brokers of a drained group, and removes it from the controllers if they know it. */
record GroupRemoval(Session session, List<List<String>> stops, Optional<GroupName> registered) {
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    /** Slaves stop first, so that none is elected. */
    static GroupRemoval plan(Session session, Routes.Group group, CommandTemplate stop) throws CallException {
        Optional<GroupDetails> known = Groups.all(session.controllers(), group.cluster()).stream()
                .filter(details -> details.getGroup().equals(ScalingCommand.keyOf(group)))
                .findFirst();
        // The name servers may list the master under a virtual IP.
        Optional<ReplicaDetails> master = known.flatMap(GroupReports::masterOf);
        List<Endpoint> brokers = new ArrayList<>(group.slaves());
        brokers.add(master.isPresent() ? Endpoint.parse(master.get().getAddress()) : group.masterOrThrow());
        List<List<String>> stops = new ArrayList<>();
        for (Endpoint broker : brokers) {
            stops.add(stop.expand(
                    Map.of("host", broker.host(), "port", Integer.toString(broker.port()), "group", group.name())));
        }
        return new GroupRemoval(session, stops.stream().distinct().toList(), known.map(GroupDetails::getGroup));
    }

    void run() throws CallException {
        String rest = "the group is drained; stop its brokers"
                + registered
                        .map(group -> ", and run \"mqctl group clean " + Groups.name(group) + " --all --yes\"")
                        .orElse("");
        for (List<String> stop : stops) {
            session.waiting().say("running " + String.join(" ", stop));
            try {
                ChildProcess.run(stop, STOP_TIMEOUT, session.err());
            } catch (CallException e) {
                throw new CallException(e.exitCode(), String.join(" ", stop) + ": " + e.getMessage() + "; " + rest);
            }
        }
        if (registered.isPresent()) {
            session.waiting().poll(Waiting.patiently(() -> clean(registered.get())), STOP_TIMEOUT, rest);
        }
    }

    /** The controllers reject this while a replica is alive, or the master's lease runs. */
    private Optional<String> clean(GroupName group) throws CallException {
        try {
            session.controllers().askLeader(true, () -> ClientFrame.newBuilder()
                    .setOperator(OperatorRequest.newBuilder()
                            .setCleanGroup(CleanGroupRequest.newBuilder().setGroup(group))));
            return Optional.empty();
        } catch (CallException e) {
            if (e.exitCode() != ExitCode.PRECONDITION) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
