package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.LogLevelRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl log}: log levels of running controllers. */
@Command(
        name = "log",
        subcommands = {LogCommand.Level.class},
        description = "Shows and changes the controllers' log levels.")
public final class LogCommand extends CommandGroup {
    @Command(
            name = "level",
            description = "Shows the level of a logger on all controllers, or sets it until they restart.")
    static final class Level extends SessionCommand {

        @Parameters(
                paramLabel = "LEVEL",
                arity = "0..1",
                description =
                        "The new level: trace, debug, info, warn, error or off. Omit it to show the current level.")
        private String level = "";

        @Option(
                names = "--logger",
                paramLabel = "NAME",
                description = "The logger, for example io.mqcontroller.controller. Default: the root logger.")
        private String logger = "";

        @Override
        public Integer call() throws CallException {
            Controllers controllers = session().controllers();
            List<Endpoint> everybody = controllers.discover();
            Table table = new Table("ADDRESS", "LEVEL");
            List<Object> fields = new ArrayList<>();
            ExitCode worst = ExitCode.OK;
            for (Answer answer : controllers.askEach(
                    everybody,
                    () -> ClientFrame.newBuilder()
                            .setOperator(OperatorRequest.newBuilder()
                                    .setLogLevel(LogLevelRequest.newBuilder()
                                            .setLogger(logger)
                                            .setLevel(level))))) {
                String now = null;
                if (answer.isThere()) {
                    now = Controllers.checked(answer.frame(), answer.endpoint())
                            .getOperator()
                            .getLogLevel()
                            .getLevel();
                } else {
                    worst = ExitCode.UNAVAILABLE;
                }
                table.row(answer.endpoint(), now == null ? "no response: " + answer.failure() : now);
                fields.add(Report.object("address", answer.endpoint().toString(), "level", now));
            }
            session()
                    .print(new Report("LogLevel")
                            .field("logger", logger)
                            .field("controllers", fields)
                            .table(table));
            return worst.number();
        }
    }
}
