package io.mqcontroller.it.scenario.lifecycles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.client.QueueClient;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.fixtures.InternalErrors;
import io.mqcontroller.it.fixtures.TemporaryRejections;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.operator.Prometheus;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Loses acknowledged messages twice with real brokers. An operator recovers the first loss, and the former master the second. */
class MessageLossIT {
    private static final long WITHIN_SECONDS = 60;
    private static final int MESSAGES = 401;
    private static final int BODY_BYTES = 16 << 10;
    private static final String CONSUMERS = "consumers";
    private static final String RETRIES = "%RETRY%" + CONSUMERS;
    private static final List<String> KEYS =
            IntStream.range(0, MESSAGES).mapToObj(i -> "m" + i).toList();

    private TestCluster cluster;
    private Prometheus prometheus;
    private OperatorCommand mqctl;

    @BeforeEach
    void start() {
        cluster = TestCluster.of("loss")
                .kind(ControllerKind.OURS)
                .controllers(1)
                .brokers(2)
                .agents(2)
                .asynchronous()
                .brokerKey("cleanFileForciblyEnable", "no")
                .brokerKey("timerWheelEnable", "true")
                .brokerKey("timerFlushIntervalMs", "5000")
                .brokerKey("mappedFileSizeTimerLog", "1048576")
                .brokerKey("transactionOpBatchInterval", "100")
                .brokerKey(2, "resendTruncatedMessages", "true")
                .prepare();
        cluster.brokers().forEach(StalledFailover::configure);
        cluster.heal();
        mqctl = new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
        prometheus = Prometheus.start(
                cluster.folder(), cluster.controllers().nodes(), Checkout.root().resolve("conf/prometheus/rules.yml"));
    }

    @AfterEach
    void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aLossFiresTheAlertAndEveryMessageIsRecovered() throws IOException {
        Broker manual = cluster.brokers().get(0);
        Broker automatic = cluster.brokers().get(1);
        prepare(manual, automatic);

        StalledFailover.run(cluster, List.of(automatic), () -> {
            sendAllButTheFirst(manual, "orders");
            sendOtherKinds(clientOf(manual));
        });
        List<String> lost = lostAt(automatic, "orders");
        awaitAlert(true);
        assertEquals(List.of(true), column(truncated("list"), "losses", "estimated"));
        manual.start();
        inspect(lost);
        resend(automatic, lost);
        truncated("dismiss", "--yes");
        awaitAlert(false);

        cluster.awaitAllInSync();
        cluster.awaitSameLog(manual, automatic, WITHIN_SECONDS);
        StalledFailover.run(cluster, List.of(manual), () -> sendAllButTheFirst(automatic, "payments"));
        lostAt(manual, "payments");
        automatic.start();
        awaitKeys(manual, "payments", KEYS::equals);
        cluster.await(
                "both losses are closed",
                WITHIN_SECONDS,
                () -> column(truncated("list", "--all"), "losses", "state"),
                states -> states.size() == 2 && states.containsAll(List.of("dismissed", "recovered")));
        awaitKeys(manual, "orders", KEYS::equals);
        awaitAlert(false);
        assertEquals(List.of(), InternalErrors.in(cluster.folder()));
    }

    private void prepare(Broker master, Broker slave) throws IOException {
        String id = Long.toString(master.id().orElseThrow());
        cluster.await(
                "the first broker is master",
                WITHIN_SECONDS,
                () -> mqctl.run("group", "switchover", cluster.groupName(), "--to", id),
                TemporaryRejections.SWITCHOVER::isAccepted);
        cluster.awaitAllInSync();
        QueueClient client = clientOf(master);
        client.createGroup(CONSUMERS);
        for (String topic : List.of("orders", "payments", "kinds")) {
            client.createTopic(topic, List.of());
            client.send(topic, KEYS.subList(0, 1), BODY_BYTES, List.of());
        }
        cluster.awaitSameLog(slave, master, WITHIN_SECONDS);
        OperatorCommand.Result doctor = mqctl.run("doctor");
        assertTrue(doctor.output().contains("cleanFileForciblyEnable=no is ignored"), doctor::toString);
        cluster.await("Prometheus is ready", WITHIN_SECONDS, prometheus::isReady);
    }

    /** Returns when the controller has the master's last offset, from which it estimates the loss. */
    private void sendAllButTheFirst(Broker master, String topic) throws IOException {
        for (int i = 1; i < MESSAGES; i += 20) {
            clientOf(master).send(topic, KEYS.subList(i, i + 20), BODY_BYTES, List.of("TAGS=new", "shop=north"));
        }
        cluster.await("the controller knows that the slave lags", WITHIN_SECONDS, () -> {
            Map<?, ?> group = (Map<?, ?>) json(mqctl.run("group", "describe", cluster.groupName(), "-o", "json"))
                    .get("group");
            return column(group, "replicas", "maxOffset")
                    .contains(master.commitLog().end());
        });
    }

    private static void sendOtherKinds(QueueClient master) throws IOException {
        for (String outcome : List.of("rollback", "commit", "open")) {
            master.transact("kinds", outcome, outcome);
        }
        master.send("kinds", List.of("delayed"), 1, List.of("DELAY=1"));
        master.send("kinds", List.of("timed"), 1, List.of("TIMER_DELAY_MS=2000"));
        master.send("kinds", List.of("delayed-long"), 1, List.of("DELAY=18"));
        master.send("kinds", List.of("timed-long"), 1, List.of("TIMER_DELAY_SEC=7200"));
        master.send(RETRIES, List.of("retry"), 1, List.of("DELAY=1"));
        master.createTopic("unknown", List.of());
        master.send("unknown", List.of("orphan"), 1, List.of());
    }

    /** The queues of a new master are complete once it accepts writes. */
    private List<String> lostAt(Broker master, String topic) {
        cluster.await(
                "the new master accepts writes",
                WITHIN_SECONDS,
                () -> clientOf(master).send("probe", List.of("probe"), 1, List.of()) >= 0);
        List<String> kept = awaitKeys(master, topic, keys -> !keys.isEmpty());
        assertTrue(kept.size() < MESSAGES, "the failover has lost messages");
        return KEYS.subList(kept.size(), MESSAGES);
    }

    private void inspect(List<String> lost) throws IOException {
        cluster.awaitAllInSync();
        // The committed transaction has two records.
        List<Long> count = List.of(lost.size() + 10L);
        cluster.await(
                "the exact count replaces the estimate",
                WITHIN_SECONDS,
                () -> column(truncated("list"), "losses", "messages"),
                count::equals);
        OperatorCommand.Result status = mqctl.run("status");
        assertTrue(status.output().contains(count.get(0) + " messages"), status::toString);
        assertEquals(
                List.of("half-resolved", "committed", "half", "delayed", "timed", "delayed", "timed", "retry"),
                column(truncated("show", "--topic", "kinds," + RETRIES), "messages", "kind").stream()
                        .skip(1)
                        .toList());

        Path file = cluster.folder().resolve("lost.jsonl");
        truncated("export", "--topic", "orders", "--file", file.toString());
        List<Object> exported = new ArrayList<>();
        try (Stream<String> lines = Files.lines(file)) {
            lines.map(Json::parseObject).forEach(message -> {
                exported.add(message.get("keys"));
                assertEquals("new", message.get("tags"));
                assertEquals("north", ((Map<?, ?>) message.get("properties")).get("shop"));
                assertEquals("x".repeat(BODY_BYTES), message.get("body"));
            });
        }
        assertEquals(lost, exported);
    }

    private void resend(Broker master, List<String> lost) {
        long count = lost.size();
        assertEquals(
                count, truncated("resend", "--topic", "orders", "--dry-run").get("sent"));
        assertEquals(count, truncated("resend", "--topic", "orders", "--yes").get("sent"));
        awaitKeys(master, "orders", KEYS::equals);

        OperatorCommand.Result rest = run("resend", "--yes");
        assertNotEquals(0, rest.exitCode(), rest::toString);
        Map<String, Object> counts = Json.parseObject(rest.output());
        assertEquals(List.of(count, 1L), List.of(counts.get("alreadySent"), counts.get("rejected")), rest::toString);
        assertTrue(rest.output().contains("the topic unknown does not exist"), rest::toString);
        awaitKeys(
                master,
                "kinds",
                keys -> keys.stream().sorted().toList().equals(List.of("commit", "delayed", "m0", "timed")));
        awaitKeys(master, RETRIES, List.of("retry")::equals);
        awaitKeys(master, "RMQ_SYS_TRANS_HALF_TOPIC", keys -> keys.contains("open") && !keys.contains("commit"));
        awaitAlert(true);
    }

    private List<String> awaitKeys(Broker master, String topic, Predicate<List<String>> expected) {
        return cluster.await(
                "consumers of " + topic + " get the expected messages",
                WITHIN_SECONDS,
                () -> clientOf(master).read(topic, CONSUMERS, 0).deliveries().stream()
                        .map(delivery -> delivery.key())
                        .toList(),
                expected);
    }

    private void awaitAlert(boolean fires) {
        cluster.await(
                "MessagesLost " + (fires ? "fires" : "resolves"),
                WITHIN_SECONDS,
                () -> prometheus.rings("MessagesLost") == fires);
    }

    private Map<String, Object> truncated(String action, String... options) {
        return json(run(action, options));
    }

    private OperatorCommand.Result run(String action, String... options) {
        return mqctl.run(Stream.concat(
                        Stream.of("group", "truncated", action, cluster.groupName(), "-o", "json"), Stream.of(options))
                .toArray(String[]::new));
    }

    private static Map<String, Object> json(OperatorCommand.Result result) {
        assertEquals(0, result.exitCode(), result::toString);
        return Json.parseObject(result.output());
    }

    private static List<?> column(Map<?, ?> report, String list, String field) {
        return ((List<?>) report.get(list))
                .stream().map(row -> ((Map<?, ?>) row).get(field)).toList();
    }

    private QueueClient clientOf(Broker broker) {
        return new QueueClient(cluster.folder(), broker.address());
    }
}
