package io.mqcontroller.mqctl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Describes a tree of commands as facts for golden files. Each alias has its own facts, so a renaming that keeps the old name passes. */
@NullMarked
public final class CommandFacts {
    private final List<String> facts = new ArrayList<>();

    private CommandFacts() {}

    public static List<String> of(CommandLine root) {
        CommandFacts tree = new CommandFacts();
        tree.addCommand(root.getCommandName(), root);
        return tree.facts;
    }

    private void addCommand(String path, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        // A new required argument is no harmless addition: it breaks every existing call.
        facts.add(path + " requires options: "
                + spec.options().stream().filter(ArgSpec::required).count() + ", parameters: "
                + spec.positionalParameters().stream()
                        .mapToInt(parameter -> parameter.arity().min())
                        .sum());
        for (OptionSpec option : spec.options()) {
            Stream.of(option.names()).forEach(name -> addArgument(path + " " + name, option));
        }
        for (PositionalParamSpec parameter : spec.positionalParameters()) {
            addArgument(path + " parameter " + parameter.index(), parameter);
        }
        command.getSubcommands().forEach((name, subcommand) -> addCommand(path + " " + name, subcommand));
    }

    private void addArgument(String name, ArgSpec argument) {
        facts.add(name + " arity=" + argument.arity() + (argument.required() ? " required" : "") + defaultOf(argument));
        if (argument.isMultiValue()) {
            facts.add(name + " is repeatable"
                    + (argument.splitRegex().isEmpty() ? "" : ", split at " + argument.splitRegex()));
        }
        if (argument instanceof OptionSpec option && option.negatable()) {
            facts.add(name + " is negatable");
        }
        if (argument.completionCandidates() != null) {
            argument.completionCandidates()
                    .forEach(value -> facts.add(name + " accepts " + value.toLowerCase(Locale.ROOT)));
        }
    }

    /** Null, false and empty values all mean that the argument was not given. */
    private static String defaultOf(ArgSpec argument) {
        Object value = argument.defaultValue() == null ? argument.initialValue() : argument.defaultValue();
        String text =
                value instanceof Enum<?> choice ? choice.name().toLowerCase(Locale.ROOT) : Objects.toString(value, "");
        return Set.of("", "false", "[]", "{}", "Optional.empty").contains(text)
                ? ""
                : " default=" + text.replaceAll("\\d{8}-\\d{6}", "TIME");
    }
}
