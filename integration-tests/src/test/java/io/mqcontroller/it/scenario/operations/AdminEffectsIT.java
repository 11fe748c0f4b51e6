package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.scenario.operations.AdministeredGroup.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the effects of the real {@code mqadmin} on a group with the agent and on an unmodified one. */
@NullMarked
class AdminEffectsIT {
    @Test
    void everyCommandIsClassified(@TempDir Path home) throws IOException {
        try (ManagedProcess help = ManagedProcess.start(
                "mqadmin",
                home,
                ApacheCommand.of(
                        Checkout.NEWEST_RELEASE, home, "-XX:TieredStopAtLevel=1", "tools.command.MQAdminStartup"),
                Map.of())) {
            help.awaitExit(60);
            Set<String> listed = help.lines().stream()
                    .filter(line -> line.matches(" {3}\\w.*"))
                    .map(line -> line.strip().split(" ", 2)[0])
                    .collect(Collectors.toCollection(TreeSet::new));

            assertEquals(listed, AdminScript.read().commands(), "run or skip each command in mqadmin-commands.txt");
        }
    }

    @Test
    void effectsDifferOnlyAsDocumented() throws Exception {
        AdminScript script = AdminScript.read();
        FutureTask<Outcome> withoutAgent = new FutureTask<>(() -> AdministeredGroup.run(script, false));
        Thread beside = new Thread(withoutAgent);
        beside.start();
        Outcome ours;
        try {
            ours = AdministeredGroup.run(script, true);
        } finally {
            beside.join();
        }
        Outcome unmodified = withoutAgent.get();

        List<String> problems = new ArrayList<>();
        unmodified.failures().forEach(failure -> problems.add("unmodified: " + failure));
        ours.failures().forEach(failure -> problems.add("with the agent: " + failure));
        differences(script, unmodified.afterRegistration(), ours.afterRegistration())
                .forEach(difference -> problems.add("after a registration: " + difference));
        differences(script, unmodified.afterSwitchover(), ours.afterSwitchover())
                .forEach(difference -> problems.add("after a switchover: " + difference));
        assertEquals("", String.join("\n", problems));
        assertEquals("4", ours.afterRegistration().get("routes/it-orders/0/perm"), "wipeWritePerm holds");
        assertEquals("6", ours.afterSwitchover().get("routes/it-orders/0/perm"), "a new master undoes it");

        List<String> page = Files.readAllLines(Checkout.root().resolve("docs/design/rocketmq-behaviour.md"));
        script.steps()
                .forEach(step -> step.differences().forEach((key, value) -> {
                    assertEquals(value, ours.afterSwitchover().get(key), key);
                    assertNotEquals(value, unmodified.afterSwitchover().get(key), key);
                    assertTrue(
                            page.stream().anyMatch(line -> line.startsWith("| `" + step.command())),
                            "the table of differences lacks " + step);
                }));
    }

    private static Stream<String> differences(AdminScript script, AdminFacts unmodified, AdminFacts ours) {
        Predicate<String> differs = key -> !unmodified.get(key).equals(ours.get(key));
        return Stream.concat(unmodified.keys().stream(), ours.keys().stream())
                .distinct()
                .filter(key -> differs.test(key) && !script.mayDiffer(key, differs))
                .map(key -> key + " is " + ours.get(key) + " with the agent, and " + unmodified.get(key) + " without");
    }
}
