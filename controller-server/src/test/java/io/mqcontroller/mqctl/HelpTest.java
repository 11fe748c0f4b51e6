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
    private static CommandLine root() {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return Mqctl.commandLine(new Session(nowhere, nowhere, Map.of(), "/nowhere", false, false));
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
