package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Restores the controllers of a secured cluster from one survivor, under the reference application. */
@NullMarked
class SecuredRestoreIT {
    @Test
    void certificatesStayValidAndTheOldStoreIsRejected() {
        try (ReferenceCluster cluster =
                        ReferenceCluster.startSecured(ShortTimers.brokers(ReferenceCluster.recommended()));
                ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            TestCluster servers = cluster.servers();
            ControllerCluster controllers = servers.controllers();
            ControllerNode survivor = controllers.nodes().get(0);
            application.awaitFlow();
            controllers.killAll();

            cluster.mqctl(
                    "snapshot",
                    "save",
                    "state",
                    "--from-store",
                    controllers.writeConfiguration(survivor).toString());
            controllers.start(survivor);
            servers.await(
                    "the survivor has opened its old store",
                    60,
                    () -> survivor.process().tail(100).contains("event=started"));
            controllers.configure("controllerClusterToken", "restored");
            for (ControllerNode lost : controllers.nodes().subList(1, 3)) {
                lost.wipe();
                cluster.mqctl(
                        "snapshot",
                        "restore",
                        "state",
                        "-c",
                        controllers.writeConfiguration(lost).toString());
                controllers.start(lost);
            }
            servers.await(
                    "the survivor is rejected",
                    60,
                    () -> survivor.process().tail(100).contains("of cluster it/restored"));

            survivor.close();
            survivor.wipe();
            cluster.mqctl(
                    "snapshot",
                    "restore",
                    "state",
                    "-c",
                    controllers.writeConfiguration(survivor).toString());
            controllers.start(survivor);
            servers.awaitAllInSync();
            cluster.mqctl("group", "check", servers.groupName(), "--wait=2m");
            cluster.mqctl("group", "switchover", servers.groupName());
            application.awaitFlow();

            assertTrue(
                    cluster.mqctl("snapshot", "save", "later").contains("it/restored"),
                    "the next restore needs another token");
            assertEquals(List.of(), application.finish().violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM));
        }
    }
}
