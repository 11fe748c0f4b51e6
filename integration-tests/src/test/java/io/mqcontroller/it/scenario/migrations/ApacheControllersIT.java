package io.mqcontroller.it.scenario.migrations;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.fixtures.UpgradeScenario;
import io.mqcontroller.it.load.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** "From RocketMQ's controllers" of docs/migration.md and its rollback, by the letter: unmodified brokers go on meanwhile. */
class ApacheControllersIT extends UpgradeScenario {
    @ParameterizedTest
    @EnumSource(names = {"APACHE_DLEDGER", "APACHE_JRAFT"})
    void brokersTakeOurControllersWhileTheyRunAndCanGoBack(ControllerKind kind) throws IOException {
        ControllerCluster theirs = add(new ControllerCluster(kind, 3, folder.resolve("theirs"), Map.of()));
        theirs.startAll();
        await("their controllers are ready", theirs::isReady);
        Broker one =
                broker(VERSION, "one", Map.of("controllerAddr", theirs.addresses(), "allAckInSyncStateSet", "true"));
        Broker two =
                broker(VERSION, "two", Map.of("controllerAddr", theirs.addresses(), "allAckInSyncStateSet", "true"));
        one.start();
        two.start();
        awaitBothInSync(theirs);
        createTopic("orders", one, two);
        Load traffic = startTraffic(nameServer.address());
        flows(traffic);

        theirs.killAll();
        ControllerCluster ours = add(theirs.replacedBy(ControllerKind.OURS, folder.resolve("ours")));
        ours.startAll();
        awaitBothInSync(ours);
        failOver(ours, one, two, traffic);

        long last = ours.group(GROUP).orElseThrow().master().orElseThrow();
        Broker master = one.id().orElseThrow() == last ? one : two;
        Broker slave = master == one ? two : one;
        forbidWrites(master);
        await(
                "nobody sends, and both logs end at the same byte",
                () -> isRejected(traffic)
                        && master.commitLog().end() == slave.commitLog().end());
        for (Broker broker : List.of(slave, master)) {
            broker.process().terminate(60);
            Files.delete(broker.store().resolve("brokerIdentity"));
            Files.delete(broker.store().resolve("epochFileCheckpoint"));
            Files.delete(broker.store().resolve("epochFileCheckpoint.bak"));
        }
        ours.killAll();
        ControllerCluster again = add(ours.replacedBy(kind, folder.resolve("again")));
        again.startAll();
        await("their controllers are ready", again::isReady);
        master.start();
        await(
                "it is master again",
                () -> again.group(GROUP)
                        .filter(view -> view.master().isPresent())
                        .isPresent());
        slave.start();
        awaitBothInSync(again);
        failOver(again, one, two, traffic);

        awaitAllConsumed(traffic, "from " + kind + " of " + VERSION + ", and back");
    }

    private void failOver(ControllerCluster controllers, Broker one, Broker two, Load traffic) {
        flows(traffic);
        long master = controllers.group(GROUP).orElseThrow().master().orElseThrow();
        Broker killed = one.id().orElseThrow() == master ? one : two;
        killed.process().kill();
        flows(traffic);
        killed.start();
        awaitBothInSync(controllers);
    }

    private void flows(Load traffic) {
        long before = traffic.acknowledged();
        await("messages flow", () -> traffic.acknowledged() > before + 300);
    }

    private void awaitBothInSync(ControllerCluster controllers) {
        await(
                "both are in sync",
                () -> controllers
                        .group(GROUP)
                        .filter(view -> view.inSync().equals(Set.of(1L, 2L)))
                        .isPresent());
    }
}
