package io.mqcontroller.it.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Does what the group commands ask of an operator or a supervisor. */
@NullMarked
record GroupOperator(ReferenceCluster cluster) {
    private static final Pattern ADVICE = Pattern.compile("\"mqadmin (\\w+) ([^\"]*)\"");

    /** Runs the {@code mqadmin} commands that a report names. */
    static void followAdvice(String report, AdminSession admin) {
        ADVICE.matcher(report)
                .results()
                .forEach(advice -> System.out.println(
                        admin.run(advice.group(1), advice.group(2).split(" "))));
    }

    /** Returns a command for {@code --exec} that stops a broker of the group. */
    static String stopCommand(TestCluster group) throws IOException {
        for (Broker broker : group.brokers()) {
            Files.writeString(
                    group.folder().resolve("stop-" + broker.port()),
                    "kill " + broker.process().pid());
        }
        return "sh '" + group.folder().resolve("stop-{port}") + "'";
    }

    /** Returns the directory of the old store. */
    Path rebuild(Broker slave) {
        CompletableFuture<String> command = CompletableFuture.supplyAsync(() -> cluster.mqctl(
                "group",
                "rebuild",
                cluster.servers().groupName(),
                Long.toString(slave.id().orElseThrow()),
                "--yes",
                "-o",
                "json"));
        cluster.servers().await("the broker exits", 60, () -> !slave.isRunning() || command.isDone());
        assertEquals("waiting", command.getNow("waiting"));
        assertEquals(75, slave.process().awaitExit(1));
        slave.start();
        return Path.of(String.valueOf(Json.parseObject(command.join()).get("directory")));
    }
}
