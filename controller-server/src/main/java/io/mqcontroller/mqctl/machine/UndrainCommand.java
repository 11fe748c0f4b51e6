package io.mqcontroller.mqctl.machine;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mqctl undrain}: ends a drain, on request only when all that was drained has recovered. */
@Command(
        name = "undrain",
        description =
                "Ends the drain of a machine or a replica, which can then be master and leader again. No role is moved back.")
public final class UndrainCommand extends SessionCommand {

    @Mixin
    private final Selection selection = new Selection();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "10m",
            converter = Session.TimeConverter.class,
            description =
                    "First wait up to TIME until its brokers are in sync, and its controllers and name servers respond."
                            + " Default TIME: 10m.")
    private Duration atMost = Duration.ZERO;

    @Override
    public Integer call() throws CallException {
        DrainClient client = selection.client(session().controllers());
        if (!atMost.isZero()) {
            session()
                    .waiting()
                    .until(
                            Waiting.patiently(() -> whyNotRecovered(client)),
                            atMost,
                            "it stays drained; repeat the command, or omit --wait to end the drain now");
        }
        Report report = DrainReports.undrained(client.end());
        if (!atMost.isZero()) {
            report.line(selection.name() + " has recovered", Cell.Tone.GOOD);
        }
        session().print(report);
        return ExitCode.OK.number();
    }

    private static Optional<String> whyNotRecovered(DrainClient client) throws CallException {
        DrainReply selected = client.forecast();
        List<GroupStatus> groups = Groups.all(client.controllers(), "");
        return selected.getControllersList().stream()
                .filter(controller -> !controller.getAvailable())
                .map(controller -> "the controller " + controller.getId() + " is down, or has not caught up")
                .findFirst()
                .or(() -> Replicas.of(selected).whyNotRecovered(groups))
                .or(() -> selected.getNameServersList().stream()
                        .filter(server -> !server.getAvailable())
                        .map(server -> "the name server " + server.getAddress() + " is down, or lacks routes")
                        .findFirst());
    }
}
