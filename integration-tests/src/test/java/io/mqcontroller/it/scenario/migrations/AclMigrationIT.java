package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.fixtures.UpgradeScenario;
import io.mqcontroller.it.manual.ManualPage;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Follows "From ACL 1.0" of docs/migration.md with a master and a slave of 4.9.7, while an anonymous client keeps trying. */
@NullMarked
class AclMigrationIT extends UpgradeScenario {

    private static final String OLD = "4.9.7";
    private static final List<String> NAMES = List.of("master", "slave");
    private static final int SUCCESS = 0;
    private static final int PULL_MESSAGE = 11;

    /** The codes of a stored message, and of a pull that has reached its queue. */
    private static final Set<Integer> SERVED = Set.of(SUCCESS, 10, 11, 12, 19, 20, 21);

    private static final ApplicationClient ANONYMOUS = new ApplicationClient("127.0.0.1", "", "");
    private static final ApplicationClient SHOP = new ApplicationClient("127.0.0.1", "shop-user", "of-the-shop");
    private static final ApplicationClient REPORTS = new ApplicationClient("127.0.0.1", "reports", "of-reports");

    private static final String ACCOUNTS = """
            accounts:
              - {accessKey: shop-user, secretKey: of-the-shop, topicPerms: ["orders=PUB|SUB"], groupPerms: ["TOOLS_CONSUMER=SUB"],
                 defaultTopicPerm: DENY, defaultGroupPerm: DENY}
              - {accessKey: reports, secretKey: of-reports, defaultTopicPerm: SUB, defaultGroupPerm: SUB}
              - {accessKey: operator, secretKey: of-operator, admin: true}
            """;

    private final List<Broker> brokers = new CopyOnWriteArrayList<>();
    private final List<String> servedAnonymously = new CopyOnWriteArrayList<>();
    private final Set<Broker> rejecting = ConcurrentHashMap.newKeySet();

    @Test
    void usersKeepTheirPermissionsAndAnAnonymousClientIsNeverServed() throws Exception {
        List<String> steps = ManualPage.read("migration.md").commands("from-acl-10");
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        add(thread::shutdownNow);
        ScheduledFuture<?> probing =
                thread.scheduleWithFixedDelay(() -> brokers.forEach(this::probe), 0, 100, TimeUnit.MILLISECONDS);
        for (String name : NAMES) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("home-" + name + "/conf"))
                            .resolve("plain_acl.yml"),
                    ACCOUNTS);
        }
        controllers.startAll();
        List<Broker> old = start(List.of(old("master", 0, "ASYNC_MASTER"), old("slave", 1, "SLAVE")));
        assertPermissions(old.get(0));
        await(
                "the slave has the message",
                () -> old.get(1).commitLog().end() == old.get(0).commitLog().end());
        old.get(1).process().terminate(60);
        old.get(0).process().terminate(60);
        Path oldConf = Files.copy(old.get(0).writeConfiguration(), folder.resolve("old.conf"));

        Broker unchanged = next("master", Map.of("aclEnable", "true"));
        assertEquals(4, check("mqctl upgrade check old.conf --new FILE", oldConf, unchanged));
        unchanged.start();
        assertEquals(2, unchanged.process().awaitExit(60));

        Map<String, String> keys = keysIn(steps.get(1));
        List<Broker> migrated = NAMES.stream().map(name -> next(name, keys)).toList();
        // Exit code 1 stands for "to do".
        assertTrue(check(steps.get(2), oldConf, migrated.get(0)) <= 1);
        start(migrated);
        assertPermissions(masterOf(migrated));
        String[] listUser = steps.get(3).replace("CLUSTER", Broker.CLUSTER).split(" ");
        await(
                "the users are listed",
                () -> new AdminTool(VERSION, folder, nameServer.address())
                        .signingAs("operator", "of-operator")
                        .run(listUser[1], listUser[2], listUser[3])
                        .contains("shop-user"));

        for (Broker broker : migrated) {
            broker.process().terminate(60);
            broker.configure("migrateAuthFromV1Enabled", "false");
            start(List.of(broker));
            masterOf(migrated);
        }
        Broker master = masterOf(migrated);
        assertPermissions(master);
        assertTrue(pull(SHOP, master).bodyText().contains("to " + old.get(0).address()), "the first message is kept");
        assertEquals(List.of(), servedAnonymously);
        assertFalse(probing.isDone(), "the anonymous client has stopped trying");
    }

    private Broker old(String name, int id, String role) {
        return watched(broker(
                OLD,
                name,
                Map.of(
                        "enableControllerMode",
                        "false",
                        "brokerId",
                        Integer.toString(id),
                        "brokerRole",
                        role,
                        "aclEnable",
                        "true")));
    }

    private Broker next(String name, Map<String, String> keys) {
        Broker broker = controlled(name);
        broker.use(BrokerKind.WITH_AGENT);
        broker.configure("relaySendsAtStopMillis", "3000");
        keys.forEach(broker::configure);
        return watched(broker);
    }

    private Broker watched(Broker broker) {
        brokers.add(broker);
        return broker;
    }

    private List<Broker> start(List<Broker> some) {
        some.forEach(rejecting::remove);
        some.forEach(Broker::start);
        await("each broker rejects the anonymous client", () -> rejecting.containsAll(some));
        return some;
    }

    private Broker masterOf(List<Broker> pair) {
        await(
                "both are in sync",
                () -> mqctl("group", "check", GROUP).exitCode() == 0
                        && controllers.group(GROUP).orElseThrow().inSync().size() == 2);
        long id = controllers.group(GROUP).orElseThrow().master().orElseThrow();
        return pair.stream()
                .filter(broker -> broker.id().orElseThrow() == id)
                .findFirst()
                .orElseThrow();
    }

    private void assertPermissions(Broker master) throws IOException, GeneralSecurityException {
        await(
                "the application sends",
                () -> SHOP.send(master, "to " + master.address()).code() == SUCCESS);
        await("the reader reads", () -> pull(REPORTS, master).code() == SUCCESS);
        RemotingFrame forbidden = REPORTS.send(master, "forbidden");
        assertTrue(forbidden.remark().contains("permission"), forbidden::remark);
    }

    private int check(String command, Path oldConf, Broker broker) {
        String filled = command.replace("old.conf", oldConf.toString())
                .replaceFirst("--new \\S+", "--new " + broker.writeConfiguration());
        return mqctl(filled.substring("mqctl ".length()).split(" ")).exitCode();
    }

    private static Map<String, String> keysIn(String lines) throws IOException {
        Properties parsed = new Properties();
        parsed.load(new StringReader(lines.replace("SECRET", "a-long-random-text")));
        Map<String, String> keys = new TreeMap<>();
        parsed.stringPropertyNames().forEach(key -> keys.put(key, parsed.getProperty(key)));
        return keys;
    }

    private void probe(Broker broker) {
        try {
            for (RemotingFrame response : List.of(ANONYMOUS.send(broker, "anonymous"), pull(ANONYMOUS, broker))) {
                if (SERVED.contains(response.code())) {
                    servedAnonymously.add(broker.address() + " responded with " + response.code());
                } else if (response.remark().matches("(?si).*(accessKey|username).*")) {
                    rejecting.add(broker);
                }
            }
        } catch (IOException | GeneralSecurityException notRunning) {
            // A broker that is not running serves no client.
        }
    }

    private static RemotingFrame pull(ApplicationClient client, Broker broker)
            throws IOException, GeneralSecurityException {
        Map<String, String> fields = new TreeMap<>(Map.of(
                "consumerGroup",
                "TOOLS_CONSUMER",
                "topic",
                ApplicationClient.TOPIC,
                "subscription",
                "*",
                "maxMsgNums",
                "1",
                "sysFlag",
                "4"));
        List.of("queueId", "queueOffset", "commitOffset", "suspendTimeoutMillis", "subVersion")
                .forEach(name -> fields.put(name, "0"));
        return client.call(broker, PULL_MESSAGE, fields, "");
    }
}
