package io.mqcontroller.mqctl.client;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of commands that only hold subcommands, like {@code mqctl group}; called alone, it fails and names them. */
public abstract class CommandGroup implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand; expected " + spec.qualifiedName() + " "
                        + String.join("|", spec.subcommands().keySet()));
    }
}
