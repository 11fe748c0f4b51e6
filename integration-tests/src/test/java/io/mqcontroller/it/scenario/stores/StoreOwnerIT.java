package io.mqcontroller.it.scenario.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Uses a store a second time while a broker is still loading it. */
@NullMarked
class StoreOwnerIT {
    private static final int RETRIED_BY_SYSTEMD = 1;

    @ParameterizedTest
    @EnumSource(names = {"WITH_AGENT", "UNMODIFIED"})
    void neitherAStartNorACommandChangesAStoreThatIsLoading(BrokerKind first) throws IOException {
        try (TestCluster cluster =
                TestCluster.of("owner").longTimeouts().controllers(1).agents(2).start()) {
            Broker slave = cluster.brokers().get(1 - cluster.brokers().indexOf(cluster.master()));
            slave.close();
            slave.use(first);
            try (ManagedProcess loading = startUntilLoaded(cluster, slave)) {
                List<String> before = slave.listStore();
                String owner = "process " + loading.pid() + " has the store " + slave.store() + " open";

                slave.use(BrokerKind.WITH_AGENT);
                slave.start();
                assertEquals(RETRIED_BY_SYSTEMD, slave.process().awaitExit(60), slave::describe);
                assertTrue(slave.process().tail(1).contains(owner), slave::describe);
                assertSays(owner, slave.runWith("--reset-store"));
                assertSays(owner, rebuild(cluster, slave));

                assertEquals(before, slave.listStore());
                if (first == BrokerKind.WITH_AGENT) {
                    assertLockedAgainstOlderBrokers(slave);
                }
            }
            Files.delete(delayOffsets(slave));
            cluster.heal();
            assertLockedAgainstOlderBrokers(slave);
        }
    }

    /** RocketMQ reads that file right after its recovery, and before it takes its lock. A pipe holds it there. */
    private static ManagedProcess startUntilLoaded(TestCluster cluster, Broker broker) throws IOException {
        Files.deleteIfExists(delayOffsets(broker));
        List<String> mkfifo = List.of("mkfifo", delayOffsets(broker).toString());
        assertEquals(
                0,
                ManagedProcess.start("mkfifo", cluster.folder(), mkfifo, Map.of())
                        .awaitExit(10));
        broker.start();
        ManagedProcess process = broker.process();
        Path maps = Path.of("/proc/" + process.pid() + "/maps");
        cluster.await(
                "the broker loads its store",
                60,
                () -> Files.readString(maps).contains(broker.store() + "/checkpoint"));
        cluster.await("the broker waits for the pipe", 60, () -> {
            process.dumpThreads();
            return process.tail(10_000).contains("ScheduleMessageService.load(");
        });
        process.freeze();
        return process;
    }

    private static Path delayOffsets(Broker broker) {
        return broker.store().resolve("config/delayOffset.json");
    }

    private static String rebuild(TestCluster cluster, Broker slave) {
        OperatorCommand.Result result = new OperatorCommand(
                        cluster.folder(), cluster.controllers().addresses())
                .run(
                        "group",
                        "rebuild",
                        cluster.groupName(),
                        Long.toString(slave.id().orElseThrow()),
                        "--yes",
                        "--may-lose",
                        "--broker-config=" + slave.writeConfiguration());
        assertFalse(result.exitCode() == 0, result::toString);
        return result.errors();
    }

    private static void assertSays(String text, String output) {
        assertTrue(output.contains(text), output);
    }

    /** RocketMQ and the earlier agents test this byte. */
    private static void assertLockedAgainstOlderBrokers(Broker broker) throws IOException {
        try (FileChannel file = FileChannel.open(broker.store().resolve("lock"), StandardOpenOption.WRITE)) {
            assertNull(file.tryLock(0, 1, false));
        }
    }
}
