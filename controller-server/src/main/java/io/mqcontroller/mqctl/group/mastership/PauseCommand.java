package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Pauses;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectionPause;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.PauseElectionsReply;
import io.mqcontroller.proto.controller.PauseElectionsRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.json.ProblemJson;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl pause} and {@code mqctl resume}: turn automatic elections off for a limited time, and on again. */
public abstract class PauseCommand extends SessionCommand {
    @Parameters(paramLabel = "GROUP", arity = "0..1", description = Groups.PARAMETER + " Default: all groups.")
    private String name;

    /** Adds the group to the request, and sends it. */
    final PauseElectionsReply ask(PauseElectionsRequest.Builder request) throws CallException {
        Controllers controllers = session().controllers();
        if (name != null) {
            request.setGroup(Groups.named(controllers, name).getGroup());
        }
        return controllers
                .askLeader(
                        true,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder().setPauseElections(request)))
                .getOperator()
                .getPauseElections();
    }

    @Command(
            name = "pause",
            description = {
                "Pauses automatic elections of one group or of all groups, for a limited time.",
                "A group whose master fails meanwhile accepts no writes. Operators can still elect and switch over."
            })
    public static final class Begin extends PauseCommand {
        @Option(
                names = "--for",
                paramLabel = "TIME",
                converter = Session.TimeConverter.class,
                description = "The pause expires after TIME, at most 7d. Default: 1h.")
        private Duration duration = Duration.ofHours(1);

        @Option(names = "--reason", paramLabel = "TEXT", description = "A note for other operators.")
        private String reason = "";

        @Override
        public Integer call() throws CallException {
            ElectionPause pause = ask(PauseElectionsRequest.newBuilder()
                            .setDurationMs(duration.toMillis())
                            .setReason(reason))
                    .getPause();
            session()
                    .print(new Report("Pause")
                            .field("pause", ProblemJson.PAUSE.fields(pause))
                            .line(Pauses.line(pause))
                            .line("A master that fails is not replaced until then, or until \"mqctl resume\"."));
            return ExitCode.OK.number();
        }
    }

    @Command(name = "resume", description = "Resumes automatic elections of one group, or ends all pauses.")
    public static final class End extends PauseCommand {
        @Override
        public Integer call() throws CallException {
            boolean changed = ask(PauseElectionsRequest.newBuilder()).getChanged();
            session()
                    .print(new Report("Resume")
                            .field("changed", changed)
                            .line(
                                    changed
                                            ? "resumed: automatic elections are on"
                                            : "unchanged: elections were not paused"));
            return ExitCode.OK.number();
        }
    }
}
