package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes broker metadata just before faults, in a secured group with the recommended settings. */
@NullMarked
class BrokerMetadataIT {
    private static final int NO_PERMISSION = 16;
    private static final int QUERY_OFFSET = 14;
    private static final int COMMIT_OFFSET = 15;
    private static final int UPDATE_TOPICS = 18;
    private static final int ALL_TOPICS = 21;
    private static final int ALL_OFFSETS = 43;
    private static final int UPDATE_GROUP = 200;
    private static final int ALL_GROUPS = 201;
    private static final int DELETE_GROUP = 207;
    private static final int DELETE_TOPIC = 215;
    private static final int READ_BAN = 353;
    private static final int SET_REQUEST_MODE = 401;
    private static final int ALL_REQUEST_MODES = 402;
    private static final int CREATE_USER = 3001;
    private static final int UPDATE_USER = 3002;
    private static final int DELETE_USER = 3003;
    private static final int CREATE_ACL = 3006;
    private static final int DELETE_ACL = 3008;
    private static final int DELETE_TOPICS = 5002;

    private final ReferenceCluster secured = ReferenceCluster.startSecured(
            TestCluster.of("metadata").recommended().longTimeouts().controllers(1));
    private final TestCluster cluster = secured.servers();
    private final SocketFactory sockets = secured.sockets();
    private final ApplicationClient admin = client(secured.admin("accessKey"), secured.admin("secretKey"));

    @AfterEach
    void stop() {
        secured.close();
    }

    @Test
    void confirmedChangesSurviveKillsAndTheLossOfTheMastersFiles() throws Exception {
        Broker first = cluster.master();
        createTopics(first, List.of("orders", "obsolete"));
        for (String group : List.of("billing", "barred", "obsolete")) {
            setRetryDelay(first, group, 10_000);
        }
        for (String user : List.of("rotated", "deleted", "revoked")) {
            allowToSend(first, user);
        }
        // As mqadmin -c does.
        allowToSend(secured.slaves().get(0), "rotated");
        allowToSend(secured.slaves().get(0), "slave-first");
        allowToSend(first, "slave-first");
        assertEquals(0, client("revoked", "old").send(first, "allowed").code());
        commitAndAwaitSlaves(first);

        call(first, DELETE_TOPIC, Map.of("topic", "obsolete"), "");
        call(first, DELETE_GROUP, Map.of("groupName", "obsolete"), "");
        call(first, READ_BAN, Map.of("group", "barred", "topic", "orders", "readable", "false"), "");
        call(first, SET_REQUEST_MODE, Map.of(), "{'topic':'orders','consumerGroup':'barred','mode':'POP'}");
        allowToSend(first, "added");
        call(first, UPDATE_USER, Map.of("username", "rotated"), "{'password':'new'}");
        call(first, DELETE_USER, Map.of("username", "deleted"), "");
        call(first, DELETE_ACL, Map.of("subject", "User:revoked"), "");
        setRetryDelay(first, "billing", 777_000);
        createTopics(first, List.of("fresh"));
        first.process().kill();
        Broker second = awaitWritableWithout(first);
        assertChanges(second, 777_000);

        Broker third =
                secured.slaves().stream().filter(Broker::isRunning).findFirst().orElseThrow();
        cluster.await(
                "the slave has stored the offset",
                60,
                () -> Files.readString(third.store().resolve("config/consumerOffset.json"))
                        .contains("orders@billing"));
        setRetryDelay(second, "billing", 888_000);
        // First, so that the slave is not elected between the two kills.
        cluster.controllers().killAll();
        second.process().kill();
        third.process().kill();
        cluster.controllers().startAll();
        try (Stream<Path> files = Files.list(second.store().resolve("config"))) {
            files.filter(file -> file.getFileName()
                            .toString()
                            .matches("(topics|subscriptionGroup|consumerOffset|acls)(\\..*)?"))
                    .forEach(Folders::delete);
        }
        second.start();
        cluster.awaitGroup(
                "the damaged replica is master again",
                120,
                view -> view.isMaster(second.id().orElseThrow())
                        && view.inSync().size() == 1);
        third.start();
        assertEquals(second, awaitWritableWithout(first));
        cluster.await("the master has the offset again", 60, () -> hasOffset(second));
        assertChanges(second, 888_000);
    }

    @Test
    void offsetsReplicateAndASlaveTakesOverWhileThousandsOfTopicsAreDeleted() throws Exception {
        Broker master = cluster.master();
        List<String> many = IntStream.range(0, 20_000).mapToObj(i -> "many" + i).toList();
        for (int from = 0; from < many.size(); from += 1_000) {
            createTopics(master, many.subList(from, from + 1_000));
        }
        createTopics(master, List.of("orders"));
        setRetryDelay(master, "billing", 10_000);
        assertEquals(0, admin.send(master, "consumed").code());
        // RocketMQ deletes ten a second, so this continues until the kill.
        new Thread(new FutureTask<>(() ->
                        call(master, DELETE_TOPICS, Map.of(), "{'topicList':['" + String.join("','", many) + "']}")))
                .start();
        Broker slave = secured.slaves().get(0);
        cluster.await("deletions arrive", 60, () -> !read(slave, ALL_TOPICS).contains("\"many20\""));

        commitAndAwaitSlaves(master);
        master.process().kill();
        Broker next = awaitWritableWithout(master);
        assertTrue(hasOffset(next));
        assertTrue(read(next, ALL_TOPICS).contains("many19999"));
    }

    private void assertChanges(Broker master, int retryDelayMs) throws Exception {
        String topics = read(master, ALL_TOPICS);
        assertTrue(topics.contains("\"fresh\"") && !topics.contains("obsolete"), topics);
        String groups = read(master, ALL_GROUPS);
        assertTrue(groups.contains("[" + retryDelayMs + "]") && !groups.contains("obsolete"), groups);
        assertTrue(call(master, READ_BAN, Map.of("group", "barred", "topic", "orders"), "")
                .bodyText()
                .contains("\"readable\":false"));
        assertTrue(read(master, ALL_REQUEST_MODES).contains("POP"));
        assertEquals(0, client("added", "old").send(master, "allowed").code());
        assertEquals(0, client("rotated", "new").send(master, "allowed").code());
        for (String user : List.of("rotated", "deleted", "revoked")) {
            assertEquals(
                    NO_PERMISSION, client(user, "old").send(master, "denied").code(), user);
        }
        assertEquals(
                "1",
                call(master, QUERY_OFFSET, Map.of("consumerGroup", "billing", "topic", "orders", "queueId", "0"), "")
                        .fields()
                        .get("offset"));
    }

    private Broker awaitWritableWithout(Broker killed) {
        cluster.awaitGroup(
                "the other two replicas are in sync",
                120,
                view -> view.master().isPresent()
                        && view.inSync().size() == 2
                        && !view.inSync().contains(killed.id().orElseThrow()));
        Broker master = cluster.master();
        cluster.await(
                "the master accepts sends",
                60,
                () -> admin.send(master, "probe").code() == 0);
        return master;
    }

    private void commitAndAwaitSlaves(Broker master) throws Exception {
        call(
                master,
                COMMIT_OFFSET,
                Map.of("consumerGroup", "billing", "topic", "orders", "queueId", "0", "commitOffset", "1"),
                "");
        for (Broker slave : secured.slaves()) {
            cluster.await("the slave has the offset", 30, () -> hasOffset(slave));
        }
    }

    private boolean hasOffset(Broker broker) throws Exception {
        return read(broker, ALL_OFFSETS).contains("orders@billing");
    }

    private void createTopics(Broker broker, List<String> names) throws Exception {
        call(
                broker,
                UPDATE_TOPICS,
                Map.of(),
                names.stream()
                        .map(name -> "{'topicName':'" + name + "','readQueueNums':1,'writeQueueNums':1}")
                        .collect(Collectors.joining(",", "{'topicConfigList':[", "]}")));
    }

    private void setRetryDelay(Broker broker, String group, int delayMs) throws Exception {
        call(
                broker,
                UPDATE_GROUP,
                Map.of(),
                "{'groupName':'%s','groupRetryPolicy':{'type':'CUSTOMIZED','customizedRetryPolicy':{'next':[%d]}}}"
                        .formatted(group, delayMs));
    }

    private void allowToSend(Broker broker, String user) throws Exception {
        call(broker, CREATE_USER, Map.of("username", user), "{'password':'old','userType':'Normal'}");
        call(
                broker,
                CREATE_ACL,
                Map.of("subject", "User:" + user),
                "{'subject':'User:" + user
                        + "','policies':[{'entries':[{'resource':'Topic:orders','actions':['Pub'],'decision':'Allow'}]}]}");
    }

    private String read(Broker broker, int code) throws Exception {
        return call(broker, code, Map.of(), "").bodyText();
    }

    /** @param json with single quotes */
    private RemotingFrame call(Broker broker, int code, Map<String, String> fields, String json) throws Exception {
        RemotingFrame response = admin.call(broker, code, fields, json.replace('\'', '"'));
        assertEquals(0, response.code(), "request " + code + ": " + response.remark());
        return response;
    }

    private ApplicationClient client(String user, String password) {
        return new ApplicationClient("127.0.0.1", user, password, sockets);
    }
}
