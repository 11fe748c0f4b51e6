package io.mqcontroller.it.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.ClientProcess;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.operator.OperatorCommand;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lets timed and delayed messages fall due while a group has no master, and checks that the next master delivers them. */
@NullMarked
final class MasterlessPeriod {
    private static final String TOPIC = "masterless";
    private static final int OF_EACH_KIND = 3;

    /** The delay of 5 s, and the time in which RocketMQ's timer gives up on the messages of a slave that acts as master. */
    private static final long PERIOD_MS = 12_000;

    private MasterlessPeriod() {}

    static void run(TestCluster cluster) throws IOException, InterruptedException {
        Broker master = cluster.master();
        ClientProcess.createTopic(
                cluster.folder(), cluster.nameServer().address(), TOPIC, 2, List.of(master.address()));
        mqctl(cluster, "pause", "--for=10m");
        try (WireClient producer = client(cluster, master)) {
            for (int i = 0; i < OF_EACH_KIND; i++) {
                producer.sendWith("TIMER_DELAY_SEC\1" + 5);
                producer.sendWith("DELAY\1" + 2);
            }
        }
        // The slave schedules only what it knows its master to have scheduled, and it asks once a second.
        Thread.sleep(2_000);
        Fault.KILLED.strike(master);
        Thread.sleep(PERIOD_MS);

        mqctl(cluster, "resume");

        cluster.awaitGroup(
                "the slave is master",
                60,
                view -> view.master().isPresent() && !view.isMaster(master.id().orElseThrow()));
        try (WireClient consumer = client(cluster, cluster.master())) {
            cluster.await(
                    "all due messages are delivered", 60, () -> consumer.endOfQueue(0), end -> end >= 2 * OF_EACH_KIND);
        }
    }

    private static WireClient client(TestCluster cluster, Broker broker) throws IOException {
        return new WireClient(broker.address(), cluster.groupName(), "client", TOPIC);
    }

    private static void mqctl(TestCluster cluster, String... arguments) {
        OperatorCommand.Result result =
                new OperatorCommand(cluster.folder(), cluster.controllers().addresses()).run(arguments);
        assertEquals(0, result.exitCode(), result.toString());
    }
}
