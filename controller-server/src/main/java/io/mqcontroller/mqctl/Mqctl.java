package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.config.ConfigCommand;
import io.mqcontroller.mqctl.config.ContextCommand;
import io.mqcontroller.mqctl.debug.DebugCommand;
import io.mqcontroller.mqctl.doctor.CheckCommand;
import io.mqcontroller.mqctl.doctor.DoctorCommand;
import io.mqcontroller.mqctl.group.events.EventsCommand;
import io.mqcontroller.mqctl.group.mastership.BalanceCommand;
import io.mqcontroller.mqctl.group.mastership.PauseCommand;
import io.mqcontroller.mqctl.machine.DrainCommand;
import io.mqcontroller.mqctl.machine.MachinesCommand;
import io.mqcontroller.mqctl.machine.UndrainCommand;
import io.mqcontroller.mqctl.node.FeaturesCommand;
import io.mqcontroller.mqctl.node.HealthCommand;
import io.mqcontroller.mqctl.node.LogCommand;
import io.mqcontroller.mqctl.node.NodeCommand;
import io.mqcontroller.mqctl.node.SecurityCommand;
import io.mqcontroller.mqctl.node.StatusCommand;
import io.mqcontroller.mqctl.roll.RollCommand;
import io.mqcontroller.mqctl.security.CertCommand;
import io.mqcontroller.mqctl.snapshot.SnapshotCommand;
import io.mqcontroller.mqctl.store.StoreCommand;
import io.mqcontroller.mqctl.upgrade.UpgradeCommand;
import io.mqcontroller.wire.Version;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code mqctl}: asks the controllers of a cluster, and has them do things. Exit codes: {@link ExitCode}. */
@Command(
        name = "mqctl",
        versionProvider = Mqctl.Versions.class,
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        description = "Inspects and administers mqcontroller clusters and their RocketMQ broker groups.",
        footer = {
            "",
            "Exit codes: 0 success, 1 failure, 2 usage error, 3 controllers unavailable, 4 not possible in"
                    + " the current state.",
            "\"mqctl health\" has its own exit codes: 0 ok, 1 degraded, 2 down, 64 usage error.",
            "Environment: MQCTL_ENDPOINTS and MQCTL_CONTEXT set the defaults of --endpoints and --context."
                    + " MQCTL_CONTEXTS names the contexts file. NO_COLOR=1 disables colours."
        })
public final class Mqctl implements Runnable {

    /** The subcommands, which {@link CommandTree} adds. */
    private static final List<Class<?>> COMMANDS = List.of(
            StatusCommand.class,
            HealthCommand.class,
            DoctorCommand.class,
            CheckCommand.class,
            FeaturesCommand.class,
            SecurityCommand.class,
            CertCommand.class,
            GroupCommand.class,
            MachinesCommand.class,
            DrainCommand.class,
            UndrainCommand.class,
            BalanceCommand.class,
            RollCommand.class,
            PauseCommand.Begin.class,
            PauseCommand.End.class,
            UpgradeCommand.class,
            NodeCommand.class,
            EventsCommand.class,
            WatchCommand.class,
            VerifyCommand.class,
            ConfigCommand.class,
            SnapshotCommand.class,
            StoreCommand.class,
            LogCommand.class,
            DebugCommand.class,
            ContextCommand.class,
            HelpCommand.class,
            PagesCommand.class);

    @Mixin
    @SuppressWarnings("unused") // picocli's
    private final Session session;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help and exit.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print the version and exit.")
    @SuppressWarnings("unused") // picocli's
    private boolean version;

    @Spec
    private CommandSpec spec;

    private Mqctl(Session session) {
        this.session = session;
    }

    static final class Versions implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {
                "mqctl " + Version.current() + ", Java " + Runtime.version() + ", commit " + Version.commit()
            };
        }
    }

    /** The launcher says by {@code mqctl.terminal} and {@code mqctl.progress} whether a person sees output and progress. */
    public static void main(String[] args) {
        // Before the first logger is made: Logback reads it once.
        System.setProperty("logback.configurationFile", "logback-mqctl.xml");
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        Session session = new Session(
                out,
                err,
                System.getenv(),
                System.getProperty("user.home"),
                Boolean.getBoolean("mqctl.terminal"),
                Boolean.getBoolean("mqctl.progress"));
        int code = run(session, args);
        out.flush();
        System.exit(code);
    }

    static int run(Session session, String... args) {
        return commandLine(session, args).execute(args);
    }

    /** The commands that these arguments need. Without arguments, it is the whole tree. */
    static CommandLine commandLine(Session session, String... args) {
        CommandLine root = new CommandLine(new Mqctl(session), SessionCommand.factory(session));
        CommandTree.add(root, COMMANDS, List.of(args));
        return commandsFirst(root)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setHelpFactory((command, colours) -> new CommandHelp(command, colours, false))
                .setExecutionExceptionHandler((failure, command, parsed) -> onFailure(failure, command, session))
                .setParameterExceptionHandler((wrong, given) -> onWrongUsage(wrong, session));
    }

    /** Has the help of all commands list what is below them before their options. */
    private static CommandLine commandsFirst(CommandLine root) {
        List<String> sections = new ArrayList<>(root.getHelpSectionKeys());
        List<String> commands =
                List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        sections.removeAll(commands);
        sections.addAll(sections.indexOf(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST_HEADING), commands);
        return root.setHelpSectionKeys(sections);
    }

    private static int onFailure(Exception failure, CommandLine command, Session session) {
        PrintStream err = session.err();
        if (session.onInterrupt().happened()) {
            // It is the consequence of that.
            return ExitCode.FAILED.number();
        }
        if (failure instanceof CallException expected) {
            int code = exitCode(command, expected.exitCode());
            err.println("mqctl: " + expected.getMessage());
            session.printError(expected.getMessage(), code);
            return code;
        }
        err.println("mqctl: internal error, please report it: " + failure);
        failure.printStackTrace(err);
        session.printError("internal error: " + failure, ExitCode.FAILED.number());
        return ExitCode.FAILED.number();
    }

    private static int onWrongUsage(ParameterException wrong, Session session) {
        CommandLine command = wrong.getCommandLine();
        String message = wrong instanceof UnmatchedArgumentException unmatched
                ? UnknownWord.message(unmatched)
                : wrong.getMessage();
        int code = exitCode(command, ExitCode.USAGE);
        session.err().println("mqctl: " + message);
        session.err().println("Run \"" + command.getCommandSpec().qualifiedName() + " --help\" for usage.");
        session.printError(message, code);
        return code;
    }

    /** A command that tells what it found by its exit code needs another one for wrong usage. */
    private static int exitCode(CommandLine command, ExitCode code) {
        return code == ExitCode.USAGE && command.getCommandSpec().userObject() instanceof HealthCommand
                ? HealthCommand.WRONG_USAGE
                : code.number();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command; \"mqctl help --all\" lists all commands");
    }
}
