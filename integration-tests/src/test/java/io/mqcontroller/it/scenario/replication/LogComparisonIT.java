package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.operator.OperatorCommand.Result;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Two brokers with agents, of which one has a log that is damaged: found, out of the SyncStateSet, repaired, and back. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LogComparisonIT extends ClusterScenario {
    private static final int FILE_BYTES = 4 << 20;
    private static final String DAMAGED = "this log is damaged: ";
    private static final String REPAIRED = "this log is repaired: ";

    private Load workload;
    /** Offsets and file numbers count from here, where the test's messages begin. */
    private long begin;

    LogComparisonIT() {
        super(TestCluster.of("compare")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                .brokerKey("mappedFileSizeCommitLog", Integer.toString(FILE_BYTES)));
    }

    /** Messages that are read one by one in the end lie in the oldest file; then come some files of others. */
    @BeforeAll
    void write() {
        begin = cluster.master().commitLog().end();
        workload = Load.start(cluster);
        workload.awaitMore(200);
        TestTopic.of(cluster, "much")
                .create(1, List.of(cluster.master().address()))
                .fill(20);
    }

    @AfterAll
    void endProducer() {
        if (workload != null) {
            workload.close();
        }
    }

    @Test
    @Order(1)
    void whatWasDamagedWhileTheSlaveWasDownIsRepaired() throws IOException {
        Broker slave = slave();
        slave.process().terminate(60);
        for (int place = 0; place < 4; place++) {
            damage(slave, 10_000 + 9_000 * place);
        }
        Files.delete(file(slave, 2));
        slave.start();
        cluster.await("the damage is found", 60, () -> slave.hasLogged(DAMAGED));
        long end = cluster.master().commitLog().end();
        cluster.await("all is repaired", 60, () -> firstDifference(end) == end);
        cluster.awaitAllInSync();
    }

    @Test
    @Order(2)
    void aSlaveThatIsDamagedWhileItRunsLeavesTheSetUntilItIsRepaired() throws IOException {
        GroupView before = cluster.awaitAllInSync();
        Broker slave = slave();
        damage(slave, FILE_BYTES + 50_000);
        Result compared = mqctl("group", "compare", TestCluster.GROUP, "--full");
        assertEquals(0, compared.exitCode(), compared::toString);
        assertTrue(compared.output().contains("repaired: "), compared::toString);
        GroupView after = cluster.awaitAllInSync();
        assertEquals(before.setEpoch() + 2, after.setEpoch(), "it left the set and came back");
        assertEquals(before.masterEpoch(), after.masterEpoch(), "nobody was elected");
        cluster.awaitSameLog(slave(), cluster.master(), 60);
    }

    @Test
    @Order(3)
    void aDamagedMasterHandsOverAndIsRepairedAsASlave() throws IOException {
        Broker master = cluster.master();
        long slaveId = slave().id().orElseThrow();
        damage(master, 10_000);
        Result compared = mqctl("group", "compare", TestCluster.GROUP, "--full");
        assertNotEquals(2, compared.exitCode(), compared::toString);
        cluster.awaitGroup("the slave is master", 60, view -> view.isMaster(slaveId));
        cluster.await("the old one is repaired", 60, () -> master.hasLogged(REPAIRED));
        cluster.awaitAllInSync();
        cluster.awaitSameLog(slave(), cluster.master(), 60);
        workload.awaitMore(50);
        workload.finishAndCheck();
    }

    @Test
    @Order(4)
    void aDamagedSlaveStaysInTheSetIfTheGroupWouldStopWithoutIt() throws IOException {
        cluster.brokers().forEach(broker -> setMinInSyncReplicas(broker, 2));
        GroupView before = cluster.awaitAllInSync();
        // In the body of a large message, and in both logs, so that no repair is possible.
        long offset = 3L * FILE_BYTES - begin % FILE_BYTES + 500_000;
        damage(cluster.master(), offset);
        damage(slave(), offset + 5);

        Result compared = mqctl("group", "compare", TestCluster.GROUP, "--full");

        assertEquals(1, compared.exitCode(), compared::toString);
        TestTopic.of(cluster, "much").fill(20);
        assertEquals(before.setEpoch(), cluster.awaitAllInSync().setEpoch());
    }

    private Result mqctl(String... arguments) {
        return new OperatorCommand(
                        cluster.folder(), cluster.controllers().nodes().get(0).address())
                .run(arguments);
    }

    private Broker slave() {
        Broker master = cluster.master();
        return cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
    }

    private long firstDifference(long end) {
        return slave().commitLog().firstDifference(cluster.master().commitLog(), end);
    }

    private Path file(Broker broker, int number) {
        return fileAt(broker, begin + (long) number * FILE_BYTES);
    }

    private static Path fileAt(Broker broker, long position) {
        return broker.store().resolve("commitlog").resolve(String.format("%020d", position - position % FILE_BYTES));
    }

    private void damage(Broker broker, long offset) throws IOException {
        try (RandomAccessFile out =
                new RandomAccessFile(fileAt(broker, begin + offset).toFile(), "rw")) {
            out.seek((begin + offset) % FILE_BYTES);
            out.write(new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10});
        }
    }
}
