package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.operator.OperatorCommand.Result;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs the routine operations of {@code mqctl} against real brokers: {@code -Dit.groups} groups on two machines. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperationsIT {
    private static final int GROUPS = Integer.getInteger("it.groups", 1);
    private static final String GROUP = TestCluster.GROUP;
    private static final List<String> MACHINES = List.of("127.0.0.1", "127.0.0.2");
    private static final long LONG_S = 600;

    private TestCluster cluster;
    private OperatorCommand mqctl;

    @BeforeAll
    void start() {
        cluster = TestCluster.of("operations")
                .longTimeouts()
                .brokers(0)
                .brokerKey("allAckInSyncStateSet", "false")
                .brokerKey("flushDiskTyp", "SYNC_FLUSH")
                .start();
        mqctl = new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
        for (int i = 0; i < GROUPS; i++) {
            for (String machine : MACHINES) {
                Broker broker =
                        cluster.add(Map.of("brokerName", groupName(i), "brokerIP1", machine, "brokerIP2", machine));
                broker.use(BrokerKind.WITH_AGENT);
                broker.start();
            }
        }
        cluster.await(
                "all replicas are in sync",
                180,
                () -> views().filter(view -> view.inSync().size() == MACHINES.size())
                                .count()
                        == GROUPS);
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String groupName(int index) {
        return index == 0 ? GROUP : "group-" + index;
    }

    private Stream<GroupView> views() {
        return IntStream.range(0, GROUPS).boxed().flatMap(i -> cluster.controllers().group(groupName(i)).stream());
    }

    private List<Broker> brokersOn(String machine) {
        return IntStream.range(0, GROUPS)
                .mapToObj(i -> cluster.brokers().get(i * MACHINES.size() + MACHINES.indexOf(machine)))
                .toList();
    }

    private long mastersOn(String machine) {
        return views().filter(view ->
                        view.addresses().get(view.master().orElseThrow()).startsWith(machine + ":"))
                .count();
    }

    @Test
    @Order(1)
    void aRollRestartsAllBrokersUnderLoadAndNoSendFails() throws Exception {
        try (Load workload = Load.start(cluster, Client.producer(100, 500))) {
            roll("{host}", MACHINES, "--settle=2s", machine -> {
                assertEquals(0, mastersOn(machine), cluster::describe);
                brokersOn(machine).forEach(broker -> broker.process().askToEnd());
                for (Broker broker : brokersOn(machine)) {
                    broker.process().awaitExit(120);
                    broker.start();
                }
            });
            workload.awaitMore(50);
            workload.finishAndCheck(Rule.LOST);
            assertEquals(List.of(), Send.failed(workload.sends()), () -> run("events") + cluster.describe());
        }
        assertEquals(
                List.of(GROUPS / 2L, (GROUPS + 1) / 2L),
                MACHINES.stream().map(this::mastersOn).sorted().toList());
    }

    @Test
    @Order(2)
    void doctorWarnsOfAnUnsafeGroup() {
        Result doctor = run("doctor --strict");
        assertEquals(1, doctor.exitCode(), doctor::toString);
        for (String warning : List.of("flushDiskTyp ", "allAckInSyncStateSet", "authentication is not enforced")) {
            assertTrue(doctor.output().contains(warning), doctor::toString);
        }
        assertFalse(doctor.output().contains("drained"), doctor::toString);
        Result described = run("group describe " + GROUP);
        assertTrue(
                described.output().matches("(?s).*keeps its messages after a crash[^:]*: no.*"), described::toString);
    }

    @Test
    @Order(3)
    void aSwitchoverChoosesItsTarget() {
        expect("group check --wait", "ok");
        long before = master();
        // A slave is unfit until it has the metadata of a new master.
        Result result = cluster.await(
                "the slave takes over",
                120,
                () -> run("group switchover " + GROUP + " --limit 20s"),
                last -> last.exitCode() != 4);
        assertEquals(0, result.exitCode(), result::toString);
        assertNotEquals(before, master());
    }

    @Test
    @Order(4)
    void aPauseHoldsBackAFailoverAndSurvivesARollOfTheControllers() throws Exception {
        expect("group check --wait", "ok");
        long old = master();
        expect("pause " + GROUP + " --for 1h --reason cabling", "paused");
        List<ControllerNode> nodes = cluster.controllers().nodes();
        List<String> ids = nodes.stream().map(ControllerNode::id).toList();
        roll("{id}", ids, "--controllers", id -> {
            ControllerNode node = nodes.get(ids.indexOf(id));
            node.process().terminate(60);
            cluster.controllers().start(node);
        });
        String history = expect("events --limit 500", "cabling", "served a request", " is master");
        assertFalse(history.contains("before the start"), history);

        expect("group check --wait", "ok");
        cluster.broker(old).process().kill();
        cluster.awaitGroup(
                "the master is known to be dead", 60, view -> !view.alive().contains(old));
        expect("status", "paused");
        expect("group describe " + GROUP, "cabling");
        assertEquals(old, cluster.group().orElseThrow().master().orElse(old), cluster::describe);

        expect("resume " + GROUP, "resumed");
        cluster.awaitGroup("the slave is elected", 60, view -> view.master().orElse(old) != old);
        cluster.await(
                "the history has the write pause",
                60,
                () -> run("events " + GROUP + " --limit 3").output(),
                text -> text.contains("writes paused"));
    }

    /** Continues with the one broker that the previous test has left running. */
    @Test
    @Order(5)
    void anUncleanElectionShowsItsLossFirst() {
        long last = master();
        Broker outdated = cluster.brokers().stream()
                .filter(broker -> !broker.isRunning())
                .findFirst()
                .orElseThrow();
        TestTopic.of(cluster, "unreplicated")
                .create(1, List.of(cluster.broker(last).address()))
                .fill(2);
        String reported = "\"maxOffset\" : " + cluster.broker(last).commitLog().end();
        cluster.await(
                "the leader knows the master's offset",
                60,
                () -> run("group describe -o json " + GROUP).output(),
                text -> text.contains(reported));
        cluster.broker(last).process().kill();
        outdated.start();
        long id = outdated.id().orElseThrow();
        cluster.awaitGroup(
                "only the outdated replica is alive", 120, view -> view.alive().equals(Set.of(id)));

        String elect = "group elect " + GROUP + " --unclean";
        cluster.await(
                "the dry run shows the loss",
                60,
                () -> run(elect + " --dry-run"),
                result -> result.output().contains("lacks at least 2."));
        assertFalse(cluster.group().orElseThrow().isMaster(id));
        expect(elect + " --yes", "elected: broker " + id);
        expect("status", "mqctl group truncated");
        expect("group truncated list", "estimated");
        expect("group truncated dismiss " + GROUP + " --yes", "dismissed");
        expect("group truncated list", "No loss is open");
    }

    private long master() {
        return cluster.awaitGroup("there is a master", 60, view -> view.master().isPresent())
                .master()
                .orElseThrow();
    }

    /** The command only requests a restart and returns, so the roll has to find out when that has happened. */
    private void roll(String placeholder, List<String> targets, String option, Consumer<String> restart)
            throws Exception {
        FutureTask<Result> roll = new FutureTask<>(() -> mqctl.throughLauncher()
                .runWithin(
                        LONG_S,
                        "roll",
                        "--exec",
                        "touch restart-" + placeholder,
                        option,
                        "--yes",
                        "--wait=4m",
                        "--timeout=30s",
                        "--state=roll"));
        new Thread(roll, "mqctl-roll").start();
        List<String> left = new ArrayList<>(targets);
        while (!left.isEmpty()) {
            List<String> requested = cluster.await(
                    "the roll runs its command",
                    LONG_S,
                    () -> left.stream()
                            .filter(target -> Files.exists(cluster.folder().resolve("restart-" + target)))
                            .toList(),
                    found -> !found.isEmpty() || roll.isDone());
            if (roll.isDone()) {
                throw new AssertionError("the roll ended before " + left + ": " + roll.get() + cluster.describe());
            }
            assertEquals(1, requested.size(), requested::toString);
            restart.accept(requested.get(0));
            left.removeAll(requested);
        }
        Result result = roll.get();
        assertEquals(0, result.exitCode(), () -> result + cluster.describe());
    }

    private Result run(String command) {
        return mqctl.runWithin(LONG_S, ("--timeout=30s " + command).split(" "));
    }

    private String expect(String command, String... parts) {
        Result result = run(command);
        assertEquals(0, result.exitCode(), () -> command + ": " + result + cluster.describe());
        assertTrue(Stream.of(parts).allMatch(result.output()::contains), () -> command + ": " + result);
        return result.output();
    }
}
