package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedNameServer;
import io.mqcontroller.proto.controller.MachineReplica;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.MachinesReply;
import io.mqcontroller.proto.controller.MachinesRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.StopAnswer;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code mqctl machines}: lists the machines with their processes, and the leader's answer to a drain of each. */
@Command(
        name = "machines",
        description = "Lists the machines, what runs on each, and whether it may stop after a drain.")
public final class MachinesCommand extends SessionCommand {
    /** A machine with more brokers shows only their numbers. */
    private static final int MAX_NAMED_BROKERS = 3;

    private static final int MAX_NAMED_MACHINES = 5;

    public static List<MachineStatus> ask(Controllers controllers) throws CallException {
        List<MachineStatus> all = new ArrayList<>();
        MachinesReply page;
        do {
            MachinesRequest.Builder request = MachinesRequest.newBuilder()
                    .setAfter(all.isEmpty() ? "" : all.getLast().getName());
            page = controllers
                    .askLeader(
                            false,
                            () -> ClientFrame.newBuilder()
                                    .setOperator(OperatorRequest.newBuilder().setMachines(request)))
                    .getOperator()
                    .getMachines();
            all.addAll(page.getMachinesList());
        } while (page.getMore());
        return all;
    }

    @Override
    public Integer call() throws CallException {
        List<MachineStatus> machines = ask(session().controllers());
        Table table = new Table("MACHINE", "ZONE", "BROKERS", "CONTROLLER", "NAME SERVER", "DRAINED", "MAY STOP")
                .showIfUsed("ZONE")
                .showIfUsed("DRAINED")
                .dropIfNarrow("ZONE", "NAME SERVER");
        for (MachineStatus machine : machines) {
            table.row(
                    Cell.text(machine.getName()),
                    Cell.text(machine.getZone()),
                    Cell.text(brokers(machine)),
                    list(machine.getControllersList().stream().map(MachinesCommand::describe)),
                    list(machine.getNameServersList().stream().map(MachinesCommand::describe)),
                    drained(machine),
                    verdict(machine.getStop()));
        }
        Report report = new Report("Machines")
                .field(
                        "machines",
                        machines.stream().map(MachinesCommand::fields).toList())
                .table(table);
        addReasons(report, machines);
        session().print(report);
        return ExitCode.OK.number();
    }

    /** One machine that is down can block many others for the same reason, so machines share the line of a reason. */
    private static void addReasons(Report report, List<MachineStatus> machines) {
        Map<String, List<String>> obstacles = new LinkedHashMap<>();
        Map<String, List<String>> warnings = new LinkedHashMap<>();
        for (MachineStatus machine : machines) {
            String name = Cell.text(machine.getName()).shown();
            StopText.obstacles(machine.getStop())
                    .forEach(text -> obstacles
                            .computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(name));
            StopText.warnings(machine.getStop())
                    .forEach(text -> warnings.computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(name));
        }
        obstacles.forEach((text, names) -> report.line(some(names) + " may not stop: " + text, Tone.BAD));
        warnings.forEach((text, names) -> report.line("warning for " + some(names) + ": " + text, Tone.WARNING));
    }

    private static String some(List<String> names) {
        return names.stream().limit(MAX_NAMED_MACHINES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMED_MACHINES ? " and " + (names.size() - MAX_NAMED_MACHINES) + " more" : "");
    }

    private static Cell list(Stream<String> items) {
        return Cell.text(items.collect(Collectors.joining(", ")));
    }

    private static String brokers(MachineStatus machine) {
        if (machine.getReplicaCount() > MAX_NAMED_BROKERS) {
            return Plural.count(machine.getReplicaCount(), "broker") + " ("
                    + Plural.count(machine.getMasterCount(), "master")
                    + (machine.getDownCount() == 0 ? "" : ", " + machine.getDownCount() + " down") + ")";
        }
        return machine.getReplicasList().stream().map(MachinesCommand::describe).collect(Collectors.joining(", "));
    }

    private static String describe(MachineReplica replica) {
        return replica.getGroup().getBrokerName()
                + mark(replica.getAlive(), replica.getMaster() ? "master" : "", replica.getLearner());
    }

    private static String describe(DrainedController controller) {
        return controller.getId()
                + mark(controller.getAvailable(), controller.getLeads() ? "leader" : "", !controller.getVotes());
    }

    private static String describe(DrainedNameServer server) {
        return server.getAddress() + mark(server.getAvailable(), "", false);
    }

    private static String mark(boolean up, String role, boolean learner) {
        String mark = !up ? "down" : learner ? "learner" : role;
        return mark.isEmpty() ? "" : " (" + mark + ")";
    }

    private static Cell drained(MachineStatus machine) {
        long count = drainedCount(machine);
        int all = machine.getReplicaCount() + machine.getControllersCount() + machine.getNameServersCount();
        return count == 0 ? Cell.of(Table.NOTHING) : Cell.of(count == all ? "yes" : "partly", Tone.WARNING);
    }

    private static long drainedCount(MachineStatus machine) {
        return machine.getDrainedCount()
                + machine.getControllersList().stream()
                        .filter(DrainedController::getDrained)
                        .count()
                + machine.getNameServersList().stream()
                        .filter(DrainedNameServer::getDrained)
                        .count();
    }

    private static Cell verdict(StopAnswer answer) {
        return Cell.of(answer.getVerdict().toLowerCase(Locale.ROOT), StopText.isYes(answer) ? Tone.GOOD : Tone.BAD);
    }

    private static Map<String, Object> fields(MachineStatus machine) {
        return Report.object(
                "machine", machine.getName(),
                "zone", machine.getZone().isEmpty() ? null : machine.getZone(),
                "drained", drainedCount(machine) > 0,
                "mayStop", StopText.isYes(machine.getStop()),
                "obstacles", StopText.fields(machine.getStop().getObstaclesList()),
                "warnings", StopText.fields(machine.getStop().getWarningsList()),
                "brokerCount", machine.getReplicaCount(),
                "masterCount", machine.getMasterCount(),
                "brokers",
                        machine.getReplicasList().stream()
                                .map(MachinesCommand::fields)
                                .toList(),
                "controllers",
                        machine.getControllersList().stream()
                                .map(MachinesCommand::fields)
                                .toList(),
                "nameServers",
                        machine.getNameServersList().stream()
                                .map(server -> Report.object(
                                        "address",
                                        server.getAddress(),
                                        "available",
                                        server.getAvailable(),
                                        "drained",
                                        server.getDrained()))
                                .toList());
    }

    private static Map<String, Object> fields(MachineReplica replica) {
        return Report.object(
                "cluster", replica.getGroup().getCluster(),
                "group", replica.getGroup().getBrokerName(),
                "id", replica.getBrokerId(),
                "address", replica.getAddress(),
                "master", replica.getMaster(),
                "learner", replica.getLearner(),
                "alive", replica.getAlive(),
                "drained", replica.getDrained());
    }

    private static Map<String, Object> fields(DrainedController controller) {
        return Report.object(
                "id", controller.getId(),
                "leader", controller.getLeads(),
                "learner", !controller.getVotes(),
                "available", controller.getAvailable(),
                "drained", controller.getDrained());
    }
}
