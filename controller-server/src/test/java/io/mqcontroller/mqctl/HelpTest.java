package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.client.Session;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HelpTest {
    private static CommandLine root(String... args) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return Mqctl.commandLine(new Session(nowhere, nowhere, Map.of(), "/nowhere", false, false), args);
    }

    private static List<CommandLine> below(CommandLine command) {
        List<CommandLine> all = new ArrayList<>();
        for (CommandLine each : command.getSubcommands().values()) {
            if (!each.getCommandSpec().usageMessage().hidden()) {
                all.add(each);
                all.addAll(below(each));
            }
        }
        return all;
    }

    private static List<String> commandsFor(String words) {
        return below(root(words.split(" "))).stream()
                .map(CommandLine::getCommandName)
                .toList();
    }

    @Test
    void onlyTheNamedCommandIsBuilt() {
        assertEquals(List.of("status"), commandsFor("status --help"));
        assertEquals(List.of(), commandsFor("--version"));
        assertEquals(List.of("health"), commandsFor("--context status --headers --timeout=1s health"));
        assertEquals(List.of("group", "describe"), commandsFor("group -o json describe list"));
    }

    @Test
    void theHelpAndAnUnknownWordGetAllCommands() {
        List<String> all = commandsFor("");
        for (String words :
                List.of("help status", "--help status", "statsu status", "--context status", "-ojson status")) {
            assertEquals(all, commandsFor(words), words);
        }
        assertTrue(commandsFor("group lsit").containsAll(List.of("list", "describe")));
    }

    @Test
    void eachCommandHasAnExampleThatIsRight() {
        CommandLine root = root();
        for (CommandLine command : below(root)) {
            String name = command.getCommandSpec().qualifiedName();
            List<String> examples = Examples.of(name);
            assertTrue(!examples.isEmpty(), name + " has no example");
            for (String example : examples) {
                root.parseArgs(example.substring("mqctl ".length())
                        .replaceAll("'[^']*'", "quoted")
                        .split(" "));
                assertTrue(command.getUsageMessage().contains("\n  " + example + "\n"), example);
            }
        }
    }

    @Test
    void theFirstHelpIsAScreenOfExamplesThatAreRight() {
        CommandLine root = root();
        List<String> lines = root.getUsageMessage().lines().toList();
        List<String> examples =
                lines.stream().filter(line -> line.startsWith("  mqctl ")).toList();

        assertEquals(10, examples.size());
        assertTrue(lines.size() <= 30 && lines.stream().allMatch(line -> line.length() <= 80), root::getUsageMessage);
        examples.forEach(line -> root.parseArgs(
                line.substring("  mqctl ".length()).replaceAll("  .*", "").split(" ")));
    }

    @Test
    void helpAllListsEveryCommandAndTheGlobalOptions() {
        String help = InProcessMqctl.run("help", "--all").text();

        assertTrue(help.contains("--endpoints=") && help.contains("Exit codes:"), help);
        root().getSubcommands()
                .forEach((name, command) -> assertEquals(
                        !command.getCommandSpec().usageMessage().hidden(), help.contains("\n  " + name + " "), name));
    }

    @Test
    void theOptionsOfAllCommandsStandInOnePlaceBehindItsOwn() {
        for (CommandLine command : below(root())) {
            String[] parts = command.getUsageMessage().split(CommandHelp.GLOBAL_OPTIONS, -1);
            assertEquals(2, parts.length, parts[0]);
            assertTrue(!parts[0].contains("--endpoints=") && !parts[0].contains("--timeout="), parts[0]);
            assertTrue(parts[1].contains("--endpoints=") && parts[1].contains("--timeout="), parts[1]);
        }
    }
}
