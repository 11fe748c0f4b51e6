package io.mqcontroller.it.scenario.migrations;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fixtures.UpgradeScenario;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import java.util.concurrent.Callable;

/** A master and its slave without controllers, stopped when the slave lacked the last messages, and what it takes to give them some. */
abstract class PairUpgrade extends UpgradeScenario {
    void leavePairWhoseSlaveLacksTheLastMessages() {
        Broker master = plain(VERSION, "master", 0, "ASYNC_MASTER");
        Broker slave = plain(VERSION, "slave", 1, "SLAVE");
        master.start();
        slave.start();
        createTopic("before", master);
        sendUntil("before", () -> master.commitLog().end() > 100_000);
        await(
                "the slave has all",
                () -> slave.commitLog().end() == master.commitLog().end());
        slave.process().terminate(60);
        sendUntil("before", () -> master.commitLog().end() > slave.commitLog().end() + 50_000);
        master.process().terminate(60);
    }

    void sendUntil(String topic, Callable<Boolean> enough) {

        try (Load producer =
                Load.start(TestTopic.of(folder, nameServer.address(), topic), Client.producer(200, 1_000))) {
            await("enough is sent", enough);
            producer.stop();
        }
    }

    /** Acknowledged by both, then the master dies. */
    Load sendAndKill(Broker master) {
        try (Load producer =
                Load.start(TestTopic.of(folder, nameServer.address(), "after"), Client.singleAttempt(100, 500))) {
            await("messages flow", () -> producer.acknowledged() > 100);
            master.process().kill();
            producer.stop();
            return producer;
        }
    }
}
