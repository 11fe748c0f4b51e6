package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Empty replicas with agents join a master that holds much. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicaJoinIT extends ClusterScenario {
    private static final int MEBIBYTES = Integer.getInteger("it.joinMebibytes", 256);
    private static final long COMMIT_LOG_FILE_BYTES = 16 << 20;
    private static final int LONG_ENOUGH_S = 5;
    private static final String PRIORITY = "brokerElectionPriority";

    ReplicaJoinIT() {
        super(TestCluster.of("join")
                .longTimeouts()
                .controllers(1)
                .brokers(1)
                .agents(1)
                .controllerKey("preferredMasterHoldMillis", "2000")
                .stores(AgedStore::settled)
                // As brokers have it by default: a master then knows some answers only after long counting.
                .brokerKey("timerWheelEnable", "true")
                .brokerKey("mappedFileSizeCommitLog", Long.toString(COMMIT_LOG_FILE_BYTES)));
    }

    @BeforeAll
    void fillMaster() {
        createTopic();
        long startMs = System.currentTimeMillis();
        write(MEBIBYTES);
        Report.line("agents, a master took " + MEBIBYTES + " MiB in " + (System.currentTimeMillis() - startMs) + " ms");
    }

    @Test
    @Order(1)
    void emptySlaveCopiesEverythingAndJoins() {
        Broker slave = join(Map.of(), "an empty slave");
        assertEquals(cluster.master().commitLog().start(), slave.commitLog().start());
    }

    /** Of those that are all alike nobody is preferred; this one is. */
    @Test
    @Order(2)
    void emptySlaveThatAsksForTheLastFileOnlyCopiesNoMoreAndTakesOverOnlyWithoutABacklog() throws IOException {
        GroupView before = cluster.awaitAllInSync();
        long lastFile = cluster.master().commitLog().end() / COMMIT_LOG_FILE_BYTES * COMMIT_LOG_FILE_BYTES;
        Broker slave = join(Map.of("syncFromLastFile", "true", PRIORITY, "1"), "a slave that wants the last file only");
        assertEquals(lastFile, slave.commitLog().start());
        long id = slave.id().orElseThrow();
        OperatorCommand mqctl =
                new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
        cluster.await(
                "a switchover to it is rejected",
                30,
                () -> mqctl.run("group", "switchover", cluster.groupName(), "--to", Long.toString(id)),
                result -> result.toString().contains("LACKS_BACKLOG"));
        assertEquals(before.masterEpoch(), cluster.group().orElseThrow().masterEpoch());

        new QueueClient(cluster.folder(), cluster.master().address()).deleteTopic("much");
        GroupView after = cluster.awaitGroup("the preferred one is master", 60, view -> view.isMaster(id));
        assertEquals(before.masterEpoch() + 1, after.masterEpoch(), "one election");
        createTopic();
    }

    /** The last one, for it leaves no master. */
    @Test
    @Order(3)
    void learnerCopiesEverythingAndIsNeverInTheSetNorMaster() throws InterruptedException {
        GroupView before = cluster.awaitAllInSync();
        Broker master = cluster.master();
        List<Broker> others = List.copyOf(cluster.brokers());
        Broker learner = cluster.add(Map.of("asyncLearner", "true"));
        learner.use(BrokerKind.WITH_AGENT);
        learner.start();
        cluster.awaitSameLog(learner, master, 120);
        long id = learner.id().orElseThrow();
        GroupView view = cluster.awaitGroup(
                "the learner is alive", 30, now -> now.alive().contains(id));
        assertEquals(before.inSync(), view.inSync());

        write(32);
        cluster.awaitSameLog(learner, master, 120);
        TimeUnit.SECONDS.sleep(LONG_ENOUGH_S);
        assertEquals(before.setEpoch(), cluster.group().orElseThrow().setEpoch(), "it was never in the set");

        others.forEach(broker -> broker.process().kill());
        cluster.awaitGroup("nobody is master", 30, now -> now.master().isEmpty());
        TimeUnit.SECONDS.sleep(LONG_ENOUGH_S);
        GroupView after = cluster.group().orElseThrow();
        assertTrue(after.master().isEmpty(), after.toString());
        assertTrue(after.alive().contains(id), after.toString());
        assertFalse(after.inSync().contains(id), after.toString());
    }

    private void createTopic() {
        TestTopic.of(cluster, "much").create(4, List.of(cluster.master().address()));
    }

    private void write(int mebibytes) {
        TestTopic.of(cluster, "much").fill(mebibytes);
    }

    private Broker join(Map<String, String> keys, String what) {
        GroupView before = cluster.awaitAllInSync();
        Broker master = cluster.master();
        Broker slave = cluster.add(keys);
        slave.use(BrokerKind.WITH_AGENT);
        long startMs = System.currentTimeMillis();
        slave.start();
        GroupView after = cluster.awaitAllInSync();
        long joinedMs = System.currentTimeMillis() - startMs;
        if (!keys.containsKey(PRIORITY)) {
            assertEquals(before.master(), after.master());
            assertEquals(before.masterEpoch(), after.masterEpoch());
        }
        long end = cluster.awaitSameLog(slave, master, 120);
        Report.line("agents, " + what + " joins a master with " + (end >> 20) + " MiB: in the SyncStateSet after "
                + joinedMs + " ms");
        return slave;
    }
}
