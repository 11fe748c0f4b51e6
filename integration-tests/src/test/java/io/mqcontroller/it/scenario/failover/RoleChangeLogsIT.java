package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what the controller and three brokers log, and what the events say, at a role change under load, and while one is overdue. */
@NullMarked
@Tag("exclusive") // Beside another cluster, forwarded sends time out, which deserves its warning.
class RoleChangeLogsIT {

    /** Ours, and the one of RocketMQ that the agent's retries would repeat. RocketMQ also warns of its own routine work. */
    private static final Pattern WARNING =
            Pattern.compile(" (WARN|ERROR) .*(event=|agent: |connect to master .* failed)");

    /** These measure only the machine. */
    private static final Pattern SLOW_MACHINE = Pattern.compile("responded after \\d+ ms|event=loop_stalled");

    /** RocketMQ logs a dozen lines for each. A slave's loops together retry 60 times a second. */
    private static final int MAX_CONNECTS_PER_S = 8;

    @Test
    void aPlannedRoleChangeLogsNoWarningAndAFailoverOneForItsCause() {
        try (ReferenceCluster cluster = ReferenceCluster.startUnsecured(
                        ReferenceCluster.recommended().longTimeouts().controllers(1));
                Load load = Load.start(cluster.servers(), Client.patientDirect())) {
            TestCluster servers = cluster.servers();

            assertEquals(List.of(), warningsOf(servers, load, () -> {
                cluster.mqctl("group", "switchover", servers.groupName());
                servers.awaitAllInSync();
            }));

            Broker stopped = servers.master();
            assertEquals(List.of(), warningsOf(servers, load, () -> {
                Fault.ENDED.strike(stopped);
                cluster.awaitContinuesWithout(stopped);
            }));
            Fault.ENDED.heal(stopped);
            servers.awaitAllInSync();

            Broker killed = servers.master();
            List<String> warnings = warningsOf(servers, load, () -> {
                Fault.KILLED.strike(killed);
                cluster.awaitContinuesWithout(killed);
            });
            assertEquals(1, warnings.size(), warnings::toString);
            assertTrue(
                    warnings.get(0)
                            .matches(
                                    ".*event=master_changed .* reason=MASTER_DEAD observed=EXITED .* masterAddress=\\S+:\\d+ previousAddress=\\S+:\\d+"),
                    warnings::toString);
        }
    }

    @Test
    void theEventsTellASwitchoverAKillAFreezeAndAStopApart() {
        try (ReferenceCluster cluster = ReferenceCluster.startUnsecured(
                ReferenceCluster.recommended().longTimeouts().controllers(1))) {
            TestCluster servers = cluster.servers();
            cluster.mqctl("group", "switchover", servers.groupName());
            servers.awaitAllInSync();
            Broker killed = servers.master();
            Fault.KILLED.strike(killed);
            cluster.awaitContinuesWithout(killed);
            Fault.KILLED.heal(killed);
            servers.awaitAllInSync();
            Broker frozen = servers.master();
            Fault.FROZEN.strike(frozen);
            cluster.awaitContinuesWithout(frozen);
            Fault.ENDED.strike(cluster.slaves().stream()
                    .filter(slave -> !slave.equals(frozen))
                    .findFirst()
                    .orElseThrow());
            String nothingLost = "; \\S+ is master; no acknowledged message was lost";
            expectEvents(
                    cluster,
                    "was replaced; \\S+ is master \\(operator from [\\d.]+\\); no acknowledged message was lost",
                    "failed \\(its process exited\\)" + nothingLost,
                    " returned",
                    "failed \\(its process hung\\)" + nothingLost,
                    "went down \\(it stopped gracefully\\)");
            frozen.process().kill();
        }
    }

    /** Waits until the events match these expressions, in this order. */
    private static void expectEvents(ReferenceCluster cluster, String... expressions) {
        Pattern inOrder = Pattern.compile(String.join(".*", expressions), Pattern.DOTALL);
        cluster.servers()
                .await(
                        "the events match " + inOrder,
                        30,
                        () -> cluster.mqctl("events", "--limit", "200"),
                        text -> inOrder.matcher(text).find());
    }

    @Test
    void aSlaveOfADeadMasterDoesNotFloodItsLog() throws InterruptedException {
        try (ReferenceCluster cluster = ReferenceCluster.startUnsecured(
                ReferenceCluster.recommended().longTimeouts().controllers(1))) {
            TestCluster servers = cluster.servers();
            Broker master = servers.master();
            Broker slave = cluster.slaves().get(0);
            servers.controllers().killAll();
            Fault.KILLED.strike(master);
            servers.await("the slave warns of the outage", 60, () -> count(slave, "keeps failing") > 0);

            String connect = "begin to connect remote host[" + master.address() + "]";
            long beganNanos = System.nanoTime();
            long before = count(slave, connect);
            TimeUnit.SECONDS.sleep(10); // A rate needs a period; a slow machine only lowers it.
            long connects = count(slave, connect) - before;
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
            assertTrue(
                    connects > 0 && connects <= MAX_CONNECTS_PER_S * seconds,
                    connects + " connections in " + seconds + " s");
        }
    }

    @Test
    void loadedClassesTriggerNoGarbageCollection() {
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(
                ReferenceCluster.recommended().longTimeouts().controllers(1), secured -> {
                    secured.servers().brokers().forEach(broker -> broker.addJvmOption("-Xlog:gc"));
                    secured.servers().heal();
                })) {
            cluster.mqctl("group", "switchover", cluster.servers().groupName());
            cluster.servers().awaitAllInSync();

            String output =
                    String.join("\n", cluster.servers().master().process().lines());
            assertTrue(output.contains("Pause Young"), output);
            assertFalse(output.contains("Metadata GC Threshold"), output);
        }
    }

    private static long count(Broker broker, String text) {
        return broker.logLines().stream().filter(line -> line.contains(text)).count();
    }

    private static List<String> warningsOf(TestCluster servers, Load load, Runnable roleChange) {
        List<String> before = warnings(servers);
        roleChange.run();
        load.awaitAcknowledgedBy(servers.master(), System.currentTimeMillis());
        return warnings(servers).stream().filter(line -> !before.contains(line)).toList();
    }

    private static List<String> warnings(TestCluster servers) {
        return Stream.concat(
                        servers.controllers().nodes().stream().flatMap(node -> node.process().lines().stream()),
                        servers.brokers().stream().flatMap(broker -> broker.logLines().stream()))
                .filter(line -> WARNING.matcher(line).find()
                        && !SLOW_MACHINE.matcher(line).find())
                .toList();
    }
}
