package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fixtures.UpgradeScenario;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** "From a master and its slave" of docs/migration.md and its rollback, by the letter, under a producer and a consumer. */
class InPlaceUpgradeIT extends UpgradeScenario {
    private Load traffic;

    @Test
    void aPairGetsControllersAndGivesThemUp() {
        migrateAndRollBack(Checkout.NEWEST_RELEASE);
    }

    @Test
    void aPairOfRocketMq4GetsControllersAndGivesThemUp() {
        migrateAndRollBack("4.9.7");
    }

    private void migrateAndRollBack(String release) {
        Broker oldMaster = plain(release, "master", 0, "ASYNC_MASTER");
        Broker oldSlave = plain(release, "slave", 1, "SLAVE");
        oldMaster.start();
        oldSlave.start();
        createTopic("orders", oldMaster);
        traffic = startTraffic(nameServer.address());
        await("messages flow", () -> traffic.acknowledged() > 500);

        controllers.startAll();
        await("the controller is ready", controllers::isReady);
        pauseWrites(oldMaster, oldSlave);
        Path ready = Folders.writeProperties(
                folder.resolve("new.conf"),
                Map.of(
                        "brokerName",
                        GROUP,
                        "brokerClusterName",
                        Broker.CLUSTER,
                        "enableControllerMode",
                        "true",
                        "mappedFileSizeCommitLog",
                        "16777216",
                        "timerWheelEnable",
                        "false",
                        "controllerAddr",
                        controllers.addresses()));
        oldSlave.process().terminate(60);
        oldMaster.process().terminate(60);
        var told = mqctl("upgrade", "check", conf("master"), conf("slave"), "--new", ready.toString());
        // A master appends an open transaction again at each check, also after its slave has stopped.
        boolean masterIsAhead = told.output().contains("start " + conf("master") + " first");
        assertTrue(
                masterIsAhead || (told.output().contains("both commit logs end at") && told.exitCode() < 4),
                told::toString);

        Broker master = withAgent("master");
        if (masterIsAhead) {
            group(view -> view.master().isPresent());
        }
        Broker slave = withAgent("slave");
        group(view -> view.inSync().equals(Set.of(1L, 2L)));
        flowsAgain();
        long first = group(view -> true).master().orElseThrow();
        Broker killed = master.id().orElseThrow() == first ? master : slave;
        killed.process().kill();
        group(view -> view.master().isPresent() && view.master().getAsLong() != first);
        flowsAgain();
        killed.start();
        group(view -> view.inSync().equals(Set.of(1L, 2L)));

        Broker last = killed == master ? slave : master;
        pauseWrites(last, killed);
        killed.process().terminate(60);
        last.process().terminate(60);
        plain(VERSION, last == master ? "master" : "slave", 0, "ASYNC_MASTER").start();
        plain(VERSION, last == master ? "slave" : "master", 1, "SLAVE").start();
        flowsAgain();
        awaitAllConsumed(traffic, "pair of " + release + " in place, and back");
    }

    private void pauseWrites(Broker one, Broker other) {
        forbidWrites(one);
        await(
                "producers have noticed, and both logs end at the same byte",
                () -> isRejected(traffic)
                        && one.commitLog().end() == other.commitLog().end());
    }

    private void flowsAgain() {
        long before = traffic.acknowledged();
        await("messages flow again", () -> traffic.acknowledged() > before + 200);
    }

    private String conf(String name) {
        return folder.resolve(name + ".conf").toString();
    }
}
