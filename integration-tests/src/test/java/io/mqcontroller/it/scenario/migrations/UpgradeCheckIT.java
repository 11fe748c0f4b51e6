package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.operator.OperatorCommand.Result;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Patience;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mqctl upgrade check} of a real master/slave pair of RocketMQ 4.9.7, while it runs and when it is stopped. */
class UpgradeCheckIT {
    private static final String OLD = "4.9.7";

    @TempDir
    private Path folder;

    private Broker broker(String name, int id, String role, NameServer nameServer) {
        Map<String, String> keys = Map.of(
                "brokerName",
                "old",
                "brokerId",
                Integer.toString(id),
                "brokerRole",
                role,
                "enableControllerMode",
                "false",
                "namesrvAddr",
                nameServer.address());
        Broker broker = new Broker(OLD, Host.LOCAL, name, folder, keys);
        broker.start();
        return broker;
    }

    @Test
    void whatTheSlaveLacksIsToldBeforeItIsLost() {
        OperatorCommand mqctl = new OperatorCommand(folder, "");
        Path ready = Folders.writeProperties(
                folder.resolve("new.conf"),
                Map.of(
                        "brokerName", "old",
                        "brokerClusterName", Broker.CLUSTER,
                        "enableControllerMode", "true",
                        "controllerAddr", "127.0.0.1:9877"));
        try (NameServer nameServer = new NameServer(OLD, Host.LOCAL, folder.resolve("namesrv"));
                Broker master = broker("master", 0, "ASYNC_MASTER", nameServer);
                Broker slave = broker("slave", 1, "SLAVE", nameServer)) {
            Awaitility.await("the master is known")
                    .atMost(Patience.of(60))
                    .until(() -> master.hasLogged("to name server " + nameServer.address() + " OK"));
            TestTopic orders =
                    TestTopic.of(folder, nameServer.address(), "orders").create(4, List.of(master.address()));
            orders.fill(1);
            Awaitility.await("the slave has everything")
                    .atMost(Patience.of(60))
                    .until(
                            () -> mqctl.run("upgrade", "check", master.address(), slave.address()),
                            result -> result.exitCode() == 1
                                    && result.output()
                                            .contains("both commit logs end at "
                                                    + master.commitLog().end()));

            slave.process().terminate(60);
            orders.fill(1);
            master.process().terminate(60);

            long apart = master.commitLog().end() - slave.commitLog().end();
            assertTrue(apart > 0);
            Result told = mqctl.run(
                    "upgrade", "check", conf("slave"), conf("master"), "--new", ready.toString(), "-o", "json");
            assertEquals(4, told.exitCode(), told::toString);
            assertTrue(told.output().contains("\"apartBytes\" : " + apart), told::toString);
            assertTrue(told.output().contains("\"startFirst\" : \"" + conf("master") + "\""), told::toString);
        }
    }

    private String conf(String name) {
        return folder.resolve(name + ".conf").toString();
    }
}
