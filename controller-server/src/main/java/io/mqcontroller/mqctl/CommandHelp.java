package io.mqcontroller.mqctl;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help of a command: its own options first, those that all commands have in one place behind them, then examples. */
final class CommandHelp extends Help {
    static final String GLOBAL_OPTIONS = "Global options:";
    static final String EXAMPLES = "Examples:";

    private static final String TASKS = """

            See what is happening:
              mqctl status                        controllers, masters and slaves
              mqctl events --since 1h             failovers and other changes
              mqctl watch                         problems and events, live

            Find and fix a problem:
              mqctl doctor                        check everything, and suggest fixes
              mqctl group describe broker-a       explain a group's problem
              mqctl group elect broker-a --dry-run
                                                  preview the election of a master

            Maintain machines without losing messages:
              mqctl machines                      what runs where, and what may stop
              mqctl drain --machine 10.0.0.5 --wait
                                                  make a machine safe to stop
              mqctl undrain --machine 10.0.0.5    end its maintenance

            Connect:
              mqctl context add prod --endpoints 10.0.0.1:9877
                                                  save the cluster for later commands

            "mqctl help COMMAND" explains a command.
            "mqctl help --all" lists all commands, global options and exit codes.
            """;

    private static final String CHOICE_OF_CHECK = """
            Which check to use:
              status  for a first look at the controllers and the groups
              health  in scripts and probes, which need an exit code
              doctor  to find a cause, and after an installation or a change
              check   to measure a disk or the commit latency
              verify  if you suspect that the controllers' states differ
            """;

    private final CommandSpec spec;
    private final boolean all;

    /** @param all whether the help of {@code mqctl} itself lists everything, instead of the most common tasks */
    CommandHelp(CommandSpec spec, ColorScheme colours, boolean all) {
        super(spec, colours);
        this.spec = spec;
        this.all = all;
    }

    private boolean showsTasks() {
        return isRoot() && !all;
    }

    private boolean isRoot() {
        return spec.parent() == null;
    }

    static List<OptionSpec> ownOptions(CommandSpec spec) {
        return spec.options().stream()
                .filter(option -> !option.hidden() && !option.inherited())
                .toList();
    }

    static List<OptionSpec> globalOptions(CommandSpec spec) {
        return spec.options().stream()
                .filter(option -> !option.hidden() && option.inherited())
                .toList();
    }

    @Override
    public String commandListHeading(Object... parameters) {
        return isRoot() ? "" : super.commandListHeading(parameters);
    }

    @Override
    public String commandList() {
        if (!isRoot()) {
            return super.commandList();
        }
        return all ? "\nCommands:\n" + super.commandList() + "\n" + CHOICE_OF_CHECK : TASKS;
    }

    @Override
    public String optionList() {
        if (showsTasks()) {
            return "";
        }
        String own = optionListExcludingGroups(ownOptions(spec));
        if (isRoot()) {
            return "\n" + GLOBAL_OPTIONS + "\n" + own;
        }
        List<OptionSpec> global = globalOptions(spec);
        return global.isEmpty() ? own : own + "\n" + GLOBAL_OPTIONS + "\n" + optionListExcludingGroups(global);
    }

    @Override
    protected Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, List<OptionSpec> options, Comparator<OptionSpec> order, boolean clustered) {
        boolean root = spec.parent() == null;
        return super.createDetailedSynopsisOptionsText(done, root ? List.of() : ownOptions(spec), order, clustered);
    }

    @Override
    public String footer(Object... parameters) {
        if (showsTasks()) {
            return "";
        }
        String footer = super.footer(parameters);
        List<String> examples = Examples.of(spec.qualifiedName());
        return examples.isEmpty() ? footer : "\n" + EXAMPLES + "\n  " + String.join("\n  ", examples) + "\n" + footer;
    }
}
