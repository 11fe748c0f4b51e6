package io.mqcontroller.it.scenario.features;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.NetworkScenario;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a master has acknowledged, and has to write once more later on, is consumed whatever happens to that master meanwhile. */
class LaterMessagesIT extends NetworkScenario {
    /** Longer than a lease, and than RocketMQ tries to write a message that is due. */
    private static final long FENCED_S = 10;

    /** Long enough for all tables to be copied, too short to leave the SyncStateSet. */
    private static final long BEHIND_S = 5;

    private int topics;
    private ReferenceApplication later;
    private Broker master;

    LaterMessagesIT() {
        super(ShortTimers.brokers(TestCluster.of("later"))
                .controllers(1)
                .agents(2)
                .brokerKey("haStragglerMillis", "15000"));
    }

    @BeforeEach
    void send() {
        later = ReferenceApplication.start(cluster, "later" + ++topics, ShortTimers.CLIENTS);
        later.awaitEachKind();
        master = cluster.master();
    }

    @AfterEach
    void stopClient() {
        later.close();
    }

    @Test
    void masterIsFencedAndStaysMaster() throws InterruptedException {
        fence();
        cluster.controllers().startAll();
        network.heal();

        assertAllIsConsumed();
    }

    @Test
    void masterIsFencedAndRestarted() throws InterruptedException {
        fence();
        popSome();
        other(master).process().kill();
        master.process().terminate(45);
        network.heal();
        cluster.controllers().startAll();
        master.start();

        assertAllIsConsumed();
    }

    /** RocketMQ's check of transactions tries a refused write again for a minute, and a change of the role waits for it. */
    @Test
    void masterIsFencedAndReplaced() throws InterruptedException {
        network.cut(master.host(), network.allBut(master.host()));
        TimeUnit.SECONDS.sleep(FENCED_S);
        network.heal();

        cluster.awaitGroup("the old master follows", 35, view -> view.inSync().size() == 2);
        assertAllIsConsumed();
    }

    @Test
    void masterDiesWhileItsSlaveGetsTablesButNoLog() throws InterruptedException {
        network.silence(master.port() + 1, other(master).host());
        TimeUnit.SECONDS.sleep(BEHIND_S);
        AgentFailover.killMaster(cluster);

        assertAllIsConsumed();
    }

    /** A master that ends wants to write down what was popped. */
    private void popSome() {
        try (Load consumer = Load.start(
                TestTopic.of(cluster, "later" + topics), Client.consumer("latecomer", ConsumerKind.POP, 500))) {
            cluster.await(
                    "something is popped", 60, () -> !consumer.deliveries().isEmpty());
        }
    }

    private void fence() throws InterruptedException {
        cluster.controllers().killAll();
        network.cut(other(master).host(), network.allBut(other(master).host()));
        TimeUnit.SECONDS.sleep(FENCED_S);
    }

    private void assertAllIsConsumed() {
        later.awaitAcknowledged(MessageKind.TIMED, 4);
        later.awaitAllDelivered();
    }
}
