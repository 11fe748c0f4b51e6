package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.fixtures.UpgradeScenario;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** "A whole cluster without downtime" of docs/migration.md, by the letter: two masters and two slaves of 4.3.2, under a producer and a consumer. */
class OldClusterUpgradeIT extends UpgradeScenario {
    private static final String OLD = "4.3.2";
    /** Up to this release the key had another name, which stays in the files. */
    private static final Map<String, String> FILE_SIZE = Map.of("mapedFileSizeCommitLog", "16777216");

    private final NameServer first = add(new NameServer(OLD, Host.LOCAL, folder.resolve("first")));
    private final NameServer second = add(new NameServer(OLD, Host.LOCAL, folder.resolve("second")));
    private final String nameServers = first.address() + ";" + second.address();

    /** One master and its slave. */
    private record Pair(String group, Broker master, Broker slave) {}

    @Test
    void noSendFailsForGood() {
        List<Pair> pairs = List.of(oldPair("broker-a"), oldPair("broker-b"));
        for (Pair pair : pairs) {
            await("it is known to both", () -> pair.master().hasLogged("to name server " + second.address() + " OK"));
        }
        createTopic(first, "orders", pairs.get(0).master(), pairs.get(1).master());
        Load traffic = startTraffic(nameServers);
        await("messages flow", () -> traffic.acknowledged() > 500);

        first.restartAs(VERSION);
        for (Pair pair : pairs) {
            await(
                    "the new name server knows it",
                    () -> list(first).contains(pair.master().address()));
        }
        second.restartAs(VERSION);
        controllers.startAll();
        await("the controller is ready", controllers::isReady);
        for (Pair pair : pairs) {
            await(
                    "the new name server knows it",
                    () -> list(second).contains(pair.master().address()));
            upgrade(pair);
        }

        awaitAllConsumed(traffic, "two pairs of " + OLD + ", one after the other");
        assertEquals(List.of(), Send.failed(traffic.sends()));
    }

    private void upgrade(Pair pair) {
        forbidWrites(pair.master());
        await(
                "both logs end at the same byte",
                () -> pair.master().commitLog().end()
                        == pair.slave().commitLog().end());
        pair.slave().process().terminate(60);
        pair.master().process().terminate(60);

        Broker master = controlled(pair, "master");
        Broker slave = controlled(pair, "slave");
        await(
                "both are in sync",
                () -> controllers
                        .group(pair.group())
                        .filter(view -> view.inSync().equals(Set.of(1L, 2L)))
                        .isPresent());
        long taken = master.commitLog().end();
        await("it takes messages again", () -> master.commitLog().end() > taken + 10_000);
        assertNotEquals(0, slave.commitLog().end());
    }

    private Pair oldPair(String group) {
        Broker master = old(group, "master", 0, "ASYNC_MASTER");
        Broker slave = old(group, "slave", 1, "SLAVE");
        return new Pair(group, master, slave);
    }

    private Broker old(String group, String name, int id, String role) {
        return started(
                OLD,
                group + "-" + name,
                group,
                Map.of("enableControllerMode", "false", "brokerId", Integer.toString(id), "brokerRole", role),
                BrokerKind.UNMODIFIED);
    }

    private Broker controlled(Pair pair, String name) {
        return started(
                VERSION,
                pair.group() + "-" + name,
                pair.group(),
                Map.of("controllerAddr", controllers.addresses()),
                BrokerKind.WITH_AGENT);
    }

    private Broker started(String version, String name, String group, Map<String, String> keys, BrokerKind kind) {
        Map<String, String> all = new TreeMap<>(keys);
        all.putAll(FILE_SIZE);
        all.put("brokerName", group);
        all.put("namesrvAddr", nameServers);
        Broker broker = broker(version, name, all);
        broker.use(kind);
        broker.start();
        return broker;
    }

    private String list(NameServer server) {
        return new AdminTool(VERSION, folder, server.address()).run("clusterList");
    }
}
