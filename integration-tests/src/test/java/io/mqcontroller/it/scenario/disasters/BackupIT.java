package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fixtures.TemporaryRejections;
import io.mqcontroller.it.fixtures.UpgradeScenario;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** "Back up a group" and "Restore a group" of docs/operations.md, by the letter. */
class BackupIT extends UpgradeScenario {
    @Test
    void aGroupThatIsLostWholeComesBackAsItWasAtTheBackup() throws IOException {
        controllers.startAll();
        await("the controller is ready", controllers::isReady);
        Broker one = withAgent("one");
        Broker two = withAgent("two");
        group(view -> view.inSync().equals(Set.of(1L, 2L)));
        createTopic("orders", one, two);
        AdminTool admin = new AdminTool(VERSION, folder, nameServer.address());
        Set<String> before;
        try (Load traffic = startTraffic(nameServer.address())) {
            await("messages flow", () -> traffic.acknowledged() > 500);
            traffic.stopSending();
            // The difference is 0 too while the group has no offsets yet.
            await("all is consumed", () -> traffic.checker().lost().isEmpty());
            await(
                    "all is consumed, and the broker knows it",
                    () -> admin.run("consumerProgress", "-g", "reader-of-orders")
                            .contains("Diff Total: 0"));
            // A send that timed out may be stored too.
            before = storedKeys();
            assertTrue(before.size() >= traffic.acknowledged());
        }

        long master = group(view -> true).master().orElseThrow();
        Broker slave = one.id().orElseThrow() == master ? two : one;
        slave.process().terminate(60);
        Path backup = folder.resolve("backup");
        copy(slave.store(), backup);
        slave.start();
        group(view -> view.inSync().equals(Set.of(1L, 2L)));

        one.process().kill();
        two.process().kill();
        Folders.delete(one.store());
        Folders.delete(two.store());
        await(
                "nobody is taken for alive any more",
                () -> TemporaryRejections.CLEAN.isAccepted(mqctl("group", "clean", GROUP, "--all", "--yes")));
        copy(backup, slave.store());
        Files.delete(slave.store().resolve("brokerIdentity"));
        slave.start();
        await(
                "it is master",
                () -> controllers
                        .group(GROUP)
                        .filter(view -> view.master().isPresent())
                        .isPresent());
        long restored = slave.id().orElseThrow();
        Broker other = slave == one ? two : one;
        other.start();
        group(view -> view.inSync().size() == 2 && view.isMaster(restored));

        assertEquals(before, storedKeys());
        await(
                "consumers go on where they were",
                () -> admin.run("consumerProgress", "-g", "reader-of-orders").contains("Diff Total: 0"));
        assertTrue(other.commitLog().end() > 0);
    }

    private Set<String> storedKeys() {
        return TestTopic.of(folder, nameServer.address(), "orders").read().stream()
                .map(Stored::key)
                .collect(Collectors.toSet());
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> parts = Files.walk(from)) {
            for (Path part : parts.toList()) {
                Path copy = to.resolve(from.relativize(part).toString());
                if (Files.isDirectory(part)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(part, copy);
                }
            }
        }
    }
}
