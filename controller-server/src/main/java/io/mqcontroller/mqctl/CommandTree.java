package io.mqcontroller.mqctl;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;

/** Adds only the commands that a command line names. Reflecting on all of them would take longer than most commands do. */
@NullMarked
final class CommandTree {
    /** These commands describe the others. */
    private static final List<Class<?>> NEED_ALL = List.of(HelpCommand.class, PagesCommand.class);

    private CommandTree() {}

    /**
     * Adds the command that the words begin with, after the options of {@code parent}. If they name none, it adds all commands, for
     * the help and for the suggestions of an error message. The version needs none.
     */
    static void add(CommandLine parent, List<Class<?>> commands, List<String> words) {
        if (words.size() == 1 && isVersionOption(parent, words.getFirst())) {
            return;
        }
        List<String> rest = afterOptions(parent, words);
        List<Class<?>> named = commands.stream()
                .filter(command ->
                        !rest.isEmpty() && nameOf(command).equals(rest.getFirst()) && !NEED_ALL.contains(command))
                .limit(1)
                .toList();
        for (Class<?> command : named.isEmpty() ? commands : named) {
            parent.addSubcommand(command);
            if (command == GroupCommand.class) {
                add(
                        Objects.requireNonNull(parent.getSubcommands().get(nameOf(command))),
                        GroupCommand.COMMANDS,
                        named.isEmpty() ? List.of() : rest.subList(1, rest.size()));
            }
        }
    }

    private static boolean isVersionOption(CommandLine parent, String word) {
        OptionSpec option = parent.getCommandSpec().optionsMap().get(word);
        return option != null && option.versionHelp();
    }

    private static String nameOf(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static List<String> afterOptions(CommandLine parent, List<String> words) {
        int at = 0;
        while (at < words.size()) {
            String[] nameAndValue = words.get(at).split("=", 2);
            OptionSpec option = parent.getCommandSpec().optionsMap().get(nameAndValue[0]);
            if (option == null || option.usageHelp()) {
                return words.subList(at, words.size());
            }
            at += nameAndValue.length == 2 ? 1 : 1 + option.arity().min();
        }
        return List.of();
    }
}
