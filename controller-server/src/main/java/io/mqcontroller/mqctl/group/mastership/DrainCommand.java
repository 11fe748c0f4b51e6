package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mqctl drain} and {@code mqctl undrain}. */
public final class DrainCommand {
    private DrainCommand() {}

    /** The options that select replicas. */
    static final class Whom {
        @Option(
                names = "--machine",
                paramLabel = "HOST",
                description = "Select all replicas on this host, spelled as in \"mqctl group describe\".")
        private String machine = "";

        @Option(names = "--group", paramLabel = "GROUP", description = "The group of the replica that --id selects.")
        private String group = "";

        @Option(names = "--id", paramLabel = "ID", description = "Select one replica of --group.")
        private long id;

        private void assertClear() throws CallException {
            if (machine.isEmpty() == group.isEmpty() || group.isEmpty() != (id == 0)) {
                throw new CallException(
                        ExitCode.USAGE, "select the replicas with either --machine HOST, or --group GROUP and --id ID");
            }
        }

        /** The groups in which somebody is meant. */
        List<GroupStatus> groups(Controllers controllers) throws CallException {
            assertClear();
            List<GroupStatus> all =
                    group.isEmpty() ? Groups.all(controllers, "") : List.of(Groups.named(controllers, group));
            List<GroupStatus> meant = all.stream()
                    .filter(one -> one.getReplicasList().stream().anyMatch(this::means))
                    .toList();
            if (meant.isEmpty()) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        (group.isEmpty()
                                        ? "no replica is registered on the machine " + machine
                                        : "replica " + id + " of " + group + " is not registered")
                                + "; \"mqctl group describe\" lists the replicas of a group");
            }
            return meant;
        }

        boolean means(ReplicaStatus replica) {
            return group.isEmpty()
                    ? GroupReports.machineOf(replica).equalsIgnoreCase(machine)
                    : replica.getBrokerId() == id;
        }

        DrainRequest request(Controllers controllers, boolean drained) throws CallException {
            assertClear();
            DrainRequest.Builder request = DrainRequest.newBuilder().setDrained(drained);
            return machine.isEmpty()
                    ? request.setGroup(Groups.named(controllers, group).getGroup())
                            .setBrokerId(id)
                            .build()
                    : request.setMachine(machine).build();
        }
    }

    private static DrainReply ask(Controllers controllers, DrainRequest request) throws CallException {
        // Asking again changes nothing, so an answer that is lost is no trouble.
        return controllers
                .askLeader(false, () -> ClientFrame.newBuilder().setDrain(request))
                .getDrain();
    }

    private static String name(DrainedReplica replica) {
        return "broker " + replica.getBrokerId() + " of " + Groups.name(replica.getGroup());
    }

    private static List<DrainedReplica> masters(DrainReply reply) {
        return reply.getReplicasList().stream()
                .filter(DrainedReplica::getMaster)
                .toList();
    }

    private static Report report(String kind, String verb, DrainReply reply) {
        Report report = new Report(kind)
                .field(
                        "replicas",
                        reply.getReplicasList().stream().map(DrainCommand::name).toList())
                .field(
                        "masters",
                        masters(reply).stream().map(DrainCommand::name).toList());
        reply.getReplicasList().forEach(replica -> report.line(verb + ": " + name(replica)));
        return report;
    }

    @Command(
            name = "drain",
            description = {
                "Moves masters off a replica or a machine before maintenance.",
                "A drained replica is elected only if no other replica can be.",
                "The controllers switch drained masters over one at a time, without loss, even after this"
                        + " command has exited."
            })
    public static final class Begin extends SessionCommand {

        @Mixin
        private final Whom whom = new Whom();

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                arity = "0..1",
                fallbackValue = "5m",
                converter = Session.TimeConverter.class,
                description = "Wait up to TIME until no drained replica is master. Default TIME: 5m.")
        private Duration atMost = Duration.ZERO;

        @Option(
                names = "--dry-run",
                description = "Show which masters would move and what blocks them, and change nothing.")
        private boolean dryRun;

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            if (dryRun) {
                return foresee(controllers);
            }
            DrainRequest request = whom.request(controllers, true);
            DrainReply reply = ask(controllers, request);
            if (!atMost.isZero()) {
                session()
                        .waiting()
                        .until(
                                Waiting.patiently(() -> left(ask(controllers, request))),
                                atMost,
                                "the replicas stay drained and the controllers keep trying; \"mqctl undrain\" cancels the drain");
                reply = ask(controllers, request);
            }
            Report report = report("Drain", "drained", reply);
            masters(reply)
                    .forEach(master -> report.line(name(master) + " is still master"
                            + (master.getHindrance().isEmpty() ? "" : ": " + master.getHindrance())));
            session().print(report);
            return ExitCode.OK.number();
        }

        private int foresee(Controllers controllers) throws CallException {
            DrainForecast forecast = new DrainForecast(whom.groups(controllers), whom::means);
            session().print(forecast.report());
            return (forecast.isPossible() ? ExitCode.OK : ExitCode.PRECONDITION).number();
        }

        private static Optional<String> left(DrainReply reply) {
            List<DrainedReplica> masters = masters(reply);
            return masters.isEmpty()
                    ? Optional.empty()
                    : Optional.of("still master: "
                            + masters.stream()
                                    .map(master -> name(master)
                                            + (master.getHindrance().isEmpty()
                                                    ? ""
                                                    : " (" + master.getHindrance() + ")"))
                                    .collect(Collectors.joining(", ")));
        }
    }

    @Command(
            name = "undrain",
            description = "Makes drained replicas eligible as master again. No master is moved back.")
    public static final class End extends SessionCommand {

        @Mixin
        private final Whom whom = new Whom();

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            session().print(report("Undrain", "undrained", ask(controllers, whom.request(controllers, false))));
            return ExitCode.OK.number();
        }
    }
}
