package io.mqcontroller.it.scenario.features;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.WireClient;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Lets timed and delayed messages fall due while a group has no master, and checks that the next master delivers them. */
@NullMarked
final class MasterlessPeriod {
    private static final String TOPIC = "masterless";
    private static final int OF_EACH_KIND = 3;
    private static final int GET_TIMER_CHECK_POINT = 60;

    /** The delay of 5 s, and the time in which RocketMQ's timer gives up on the messages of a slave that acts as master. */
    private static final long PERIOD_MS = 12_000;

    private MasterlessPeriod() {}

    static void run(TestCluster cluster) throws IOException, InterruptedException {
        Broker master = cluster.master();
        TestTopic.of(cluster, TOPIC).create(2, List.of(master.address()));
        mqctl(cluster, "pause", "--for=10m");
        long before = timerPosition(master);
        try (WireClient producer = client(cluster, master)) {
            for (int i = 0; i < OF_EACH_KIND; i++) {
                producer.sendWith("TIMER_DELAY_SEC\1" + 5);
                producer.sendWith("DELAY\1" + 2);
            }
        }
        // A slave schedules only what it knows its master to have scheduled.
        for (Broker replica : cluster.brokers()) {
            cluster.await(
                    "the replica knows the timer's position",
                    60,
                    () -> timerPosition(replica),
                    position -> position >= before + OF_EACH_KIND);
        }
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

    /** How many timed messages the master has scheduled, as far as this replica knows. */
    private static long timerPosition(Broker replica) throws IOException {
        try (RemotingClient client = new RemotingClient(replica.address())) {
            return ByteBuffer.wrap(client.call(GET_TIMER_CHECK_POINT, Map.of(), "", 10_000)
                            .body())
                    .getLong(3 * Long.BYTES);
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
