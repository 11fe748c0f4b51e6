package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mqctl help COMMAND}: the same text as {@code mqctl COMMAND --help}. */
@Command(name = "help", description = "Shows the most common tasks, or explains one command.")
final class HelpCommand extends SessionCommand {

    @Parameters(
            paramLabel = "COMMAND",
            arity = "0..*",
            description = "The command to explain, for example: group list.")
    private List<String> path = List.of();

    @Option(names = "--all", description = "List all commands, the global options and the exit codes.")
    private boolean all;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        CommandLine command = spec.root().commandLine();
        for (String name : path) {
            CommandLine below = command.getSubcommands().get(name);
            if (below == null) {
                throw new ParameterException(
                        command,
                        "\"" + command.getCommandSpec().qualifiedName() + "\" has no command \"" + name + "\"");
            }
            command = below;
        }
        command.setHelpFactory((shown, colours) -> new CommandHelp(shown, colours, all));
        session().printRaw(command.getUsageMessage());
        return ExitCode.OK.number();
    }
}
