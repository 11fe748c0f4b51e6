package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.GroupOperator;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs {@code mqctl group add}, {@code retire}, {@code rebuild} and {@code debug bundle} on a secured group with the agent, beside an unmodified master. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GroupCommandsIT {
    private static final String HEADER_SECRET = "hush-4c1d9e";

    private ReferenceCluster cluster;
    private TestCluster old;
    private AdminSession admin;

    @BeforeAll
    void start() {
        cluster = ReferenceCluster.startSecured(ReferenceCluster.recommended()
                .longTimeouts()
                .controllers(1)
                .group("new")
                .brokerKey("metricsGrpcExporterHeader", "Authorization:" + HEADER_SECRET)
                .stores(AgedStore::settled)
                .brokers(2));
        old = cluster.prepareUnmanagedGroup(TestCluster.of("old")
                .group("old")
                .stores(AgedStore::settled)
                .brokers(1)
                .brokerKey("timerWheelEnable", "true")
                .brokerKey("timerFlushIntervalMs", "15000"));
        old.brokers().forEach(Broker::start);
        admin = cluster.mqadmin();
        old.await(
                "the old group is registered",
                60,
                () -> admin.run("clusterList").contains(old.brokers().get(0).address()));
        onOld("updateTopic -t orders -r 2 -w 2 -a +reserve.time=99");
        onOld("updateTopic -t ledger -r 1 -w 1 -a +message.type=FIFO");
        onOld("updateTopic -t archive -r 1 -w 1 -p 4");
        onOld("updateTopic -t %RETRY%offline -r 1 -w 1");
        onOld("updateSubGroup -g offline -r 7");
        onOld("createUser -u shop -p secret -t Normal");
        onOld("createAcl -s User:shop -r Topic:orders -a Pub -d Allow");
        send("old");
        mqadmin("resetOffsetByTime -g offline -t orders -s 1");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part :
                Stream.of(admin, old, cluster).filter(Objects::nonNull).toList()) {
            part.close();
        }
    }

    @Test
    @Order(1)
    void unsafeRequestsChangeNothing() {
        assertHas(group(4, "retire old --yes"), "ledger, orders: writable in no other group", "ledger: ordered");
        assertHas(group(4, "add new --yes"), "would reject shop");
        assertHas(group(4, "rebuild new " + cluster.servers().master().id().orElseThrow() + " --yes"), "is the master");
        assertEquals(Map.of("old", 6), permissions("orders"));
    }

    @Test
    @Order(1)
    void settingsThatClientsWouldNoticeAreObstacles() {
        String master = cluster.servers().master().address();
        String change = "updateBrokerConfig -k disableConsumeIfConsumerReadSlowly -b " + master + " -v ";
        assertHas(mqadmin(change + true), "success");

        old.await(
                "the agent has reported the change",
                30,
                () -> cluster.mqctl("group", "describe", "new"),
                report -> report.contains("disableConsumeIfConsumerReadSlowly is"));
        assertHas(
                group(4, "add new --dry-run"),
                "disableConsumeIfConsumerReadSlowly is \"false\" in \\w+/old, and \"true\" in",
                "\"false\" on replica");
        assertFalse(group(4, "add new --dry-run --accept-settings=disableConsumeIfConsumerReadSlowly")
                .contains("disableConsumeIfConsumerReadSlowly"));

        assertHas(mqadmin(change + false), "success");
        old.await(
                "the replicas agree again",
                30,
                () -> !cluster.mqctl("group", "describe", "new").contains("disableConsumeIfConsumerReadSlowly"));
    }

    @Test
    @Order(2)
    void offsetsAreInPlaceBeforeWritesOpenAndASecondRunFinishes() {
        GroupOperator.followAdvice(group(4, "add new --dry-run"), admin);
        ManagedProcess first = cluster.startMqctl("group", "add", "new", "--yes", "--settle=1h");
        try (first) {
            old.await(
                    "everything is prepared",
                    30,
                    () -> group(0, "add new --dry-run") + first.tail(5),
                    report -> report.contains("1 writable topic, 0 subscription groups, 0 starting offsets"));
        }
        assertEquals(Map.of("old", 6, "new", 4), permissions("orders"));
        assertHas(group(0, "list"), "new .* adding");

        assertHas(group(0, "add new --yes --settle=1ms"), "ledger +skip: ordered");
        assertEquals(Map.of("old", 6, "new", 6), permissions("orders"));
        assertEquals(Map.of("old", 4, "new", 4), permissions("archive"));
        assertEquals(Map.of("old", 6), permissions("ledger"));
        assertHas(mqadmin("consumerProgress -g offline"), "orders +new +0 +0 +0", "orders +new +1 +0 +0");
        assertHas(mqadmin("getConsumerConfig -g offline"), "(?s)retryMaxTimes += +7.*retryMaxTimes += +7");

        group(0, "add new --yes --settle=1ms --ordered=ledger");
        assertHas(group(4, "retire new --dry-run"), "ledger: ordered");
        assertHas(cluster.mqctl("events", "-o", "json"), "add the group");
    }

    @Test
    @Order(3)
    void aBacklogKeepsTheGroupAndTheRetirementCanBeCancelled() throws IOException {
        assertHas(group(0, "retire old --yes --ordered=ledger"), "backlog +orders +offline +1");
        assertEquals(Map.of("old", 4, "new", 6), permissions("orders"));
        assertHas(group(0, "list"), "old is being retired");
        assertHas(group(4, "retire old --dry-run --abandon=ofline"), "ofline: neither");
        assertHas(
                group(1, "retire old --yes --settle=100ms --wait=2s --exec", GroupOperator.stopCommand(old)),
                "backlog 1",
                "waits for the consumers of offline");

        group(0, "retire old --cancel --yes");
        assertEquals(Map.of("old", 6, "new", 6), permissions("orders"));
        assertEquals(Map.of("old", 4, "new", 4), permissions("archive"));
    }

    @Test
    @Order(1)
    void aBundleHasEachAgentsFilesWithoutSecretsOrMessages() throws IOException {
        Broker master = cluster.servers().master();
        List<String> secrets = new ArrayList<>(List.of(HEADER_SECRET, cluster.admin("secretKey")));
        for (Broker broker : cluster.servers().brokers()) {
            secrets.add(Files.readString(broker.store().resolve("brokerIdentity-secret"))
                    .strip());
            List<String> configured = Pattern.compile("(?:secretKey|password)\"\\s*:\\s*\"([^\"]+)")
                    .matcher(Files.readString(broker.writeConfiguration()))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertFalse(configured.isEmpty());
            secrets.addAll(configured);
            awaitCompanion(broker, "ready");
        }
        // As an unmodified broker or a plug-in would have logged them.
        Files.writeString(
                ApacheCommand.log(master.home()),
                "2027-01-01 00:00:00 WARN main - the login with " + secrets.getLast() + " failed\n"
                        + "2027-01-01 00:00:00 ERROR main - cannot put Message{topic='t', body=[104, 117]}\n",
                StandardOpenOption.APPEND);

        Map<String, String> files = bundle("all.zip");

        for (Broker broker : cluster.servers().brokers()) {
            String folder = folderOf(broker);
            assertFalse(files.containsKey(folder + "missing.txt"), files.get(folder + "missing.txt"));
            assertHas(files.getOrDefault(folder + "broker.log", ""), "agent: .*with the leader at");
            assertHas(files.getOrDefault(folder + "companion.log", ""), "the controllers respond");
            assertHas(
                    files.getOrDefault(folder + "threads.txt", ""),
                    "(?m)^\"main\"|^\"Reference Handler\"",
                    "\"mqagent\" \\w+.*\n +at ");
            assertHas(files.getOrDefault(folder + "versions.txt", ""), "RocketMQ " + broker.release());
            assertHas(
                    files.getOrDefault(folder + "config.txt", ""),
                    "brokerName=new",
                    "authenticationEnabled=true",
                    "# innerClientAuthenticationCredentials=\\(not shown\\)");
        }
        assertHas(
                files.getOrDefault(folderOf(master) + "broker.log", ""),
                "the login with \\(not shown\\) failed",
                "cannot put Message\\{ \\(not shown");
        assertHas(files.getOrDefault("doctor.txt", ""), "controllers");
        files.forEach((name, text) -> assertTrue(secrets.stream().noneMatch(text::contains), name + " has a secret"));
    }

    private void assertBundleReportsFrozen(Broker slave) throws IOException {
        Map<String, String> files;
        slave.process().freeze();
        try {
            files = bundle("frozen.zip");
        } finally {
            slave.process().thaw();
        }
        assertHas(files.getOrDefault(folderOf(slave) + "missing.txt", ""), "did not respond|is down or hangs");
        assertTrue(files.containsKey(folderOf(cluster.servers().master()) + "threads.txt"));
    }

    private static String folderOf(Broker broker) {
        return "brokers/" + Broker.CLUSTER + "/new/" + broker.id().orElseThrow() + "/";
    }

    private Map<String, String> bundle(String name) throws IOException {
        Path file = cluster.servers().folder().resolve(name);
        cluster.mqctl("debug", "bundle", "--to", file.toString());
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    /** It runs late, because a broker starts at most one companion a minute, and a thawed slave is briefly unfit for "group add". */
    @Test
    @Order(3)
    void aFrozenSlaveAndACompanionThatHangsOrIsKilledAreReported() throws Exception {
        Broker slave = cluster.slaves().getFirst();
        assertBundleReportsFrozen(slave);
        awaitCompanion(slave, "ready");
        ProcessHandle companion = slave.processes().getLast();

        assertEquals(
                0,
                new ProcessBuilder("kill", "-STOP", Long.toString(companion.pid()))
                        .start()
                        .waitFor());
        awaitCompanion(slave, "silent");
        assertHas(group(0, "describe new -o json"), "COMPANION_NOT_READY");

        assertTrue(companion.destroyForcibly());
        awaitCompanion(slave, "ready");
        assertNotEquals(companion, slave.processes().getLast());
        group(0, "check new --wait 60s");
    }

    private void awaitCompanion(Broker broker, String state) {
        int index = Math.toIntExact(broker.id().orElseThrow()) - 1;
        old.await(
                "the companion of " + broker.address() + " is " + state,
                120,
                () -> Pattern.compile("\"companion\" : \"(\\w+)")
                        .matcher(group(0, "describe new -o json"))
                        .results()
                        .map(found -> found.group(1))
                        .toList(),
                states -> states.size() == 2 && states.get(index).equals(state));
    }

    @Test
    @Order(4)
    void rebuiltSlavesKeepTheirIdsAndTheirOldStores() {
        send("new");
        Broker first = cluster.servers().master();
        Broker second = cluster.slaves().get(0);
        assertTrue(Files.isDirectory(new GroupOperator(cluster).rebuild(second).resolve("commitlog")));
        cluster.mqctl("group", "switchover", "new");

        String stopped = "rebuild new " + first.id().orElseThrow() + " --yes --broker-config";
        assertHas(group(4, stopped, second.writeConfiguration().toString()), "does not name it");
        assertHas(group(4, stopped, first.writeConfiguration().toString()), "stop it first");
        first.process().kill();
        cluster.awaitContinuesWithout(first);
        group(0, stopped, first.writeConfiguration().toString());
        assertFalse(Files.exists(first.store().resolve("commitlog")));
        cluster.servers().heal();
        assertEquals(Set.of(1L, 2L), cluster.servers().awaitAllInSync().inSync());
        assertTrue(cluster.servers().awaitSameLog(first, second, 30) > 0);
    }

    @Test
    @Order(5)
    void aRemovalCanBeRepeatedAndAReplicaThatWasDownStaysOut() throws IOException {
        String stop = GroupOperator.stopCommand(cluster.servers());
        Broker master = cluster.servers().master();
        Broker down = cluster.slaves().get(0);
        long downId = down.id().orElseThrow();
        String retire = "retire new --yes --ordered=ledger --abandon=offline --settle=1s --wait=5m";
        // This backlog keeps the command waiting while the replica goes down.
        assertHas(mqadmin("updateSubGroup -g late -c " + Broker.CLUSTER), "success");
        mqadmin("resetOffsetByTime -g late -t orders -s 1");

        try (ManagedProcess waiting = cluster.startMqctl(("group " + retire).split(" "))) {
            old.await("the command has begun", 30, () -> group(0, "list").contains("retiring"));
            down.process().kill();
            cluster.awaitContinuesWithout(down);
            cluster.servers()
                    .awaitGroup("the replica is dead", 60, view -> !view.alive().contains(downId));
            mqadmin("resetOffsetByTime -g late -t orders -s now");

            assertEquals(0, waiting.awaitExit(60), () -> waiting.tail(10));
            assertHas(waiting.tail(10), "backlog +orders +offline +1 +yes", "is drained", down.address() + " is down");
        }
        // As after a command that was interrupted once it had stopped the master.
        master.process().terminate(60);
        for (int run = 0; run < 2; run++) {
            assertHas(
                    group(
                            0,
                            retire + " --namesrv="
                                    + cluster.servers().nameServer().address() + " --exec",
                            stop),
                    "is removed");
        }

        down.start();
        old.await("the controllers reject the replica", 60, () -> down.hasLogged("was retired with its group"));
        assertHas(group(4, "describe new"), "unknown group", "new is retired");
        assertEquals(Map.of("old", 6), permissions("orders"));
    }

    private String group(int exitCode, String command, String... more) {
        return cluster.mqctl(
                        exitCode,
                        Stream.concat(Stream.of(("group " + command).split(" ")), Stream.of(more))
                                .toArray(String[]::new))
                .toString();
    }

    /** One {@code mqadmin} process can send only once. */
    private void send(String group) {
        admin.close();
        admin = cluster.mqadmin();
        mqadmin("clusterList");
        assertHas(mqadmin("sendMessage -t orders -p message -i 0 -b " + group), "SEND_OK");
    }

    private void onOld(String command) {
        assertHas(mqadmin(command + " -b " + old.brokers().get(0).address()), "success");
    }

    private String mqadmin(String command) {
        String[] words = command.split(" ");
        return admin.run(words[0], Arrays.copyOfRange(words, 1, words.length));
    }

    private Map<String, Integer> permissions(String topic) {
        return Pattern.compile("\"brokerName\":\"(\\w+)\",\\s*\"perm\":(\\d)")
                .matcher(mqadmin("topicRoute -t " + topic))
                .results()
                .collect(Collectors.toMap(queues -> queues.group(1), queues -> Integer.valueOf(queues.group(2))));
    }

    private static void assertHas(String output, String... patterns) {
        for (String pattern : patterns) {
            assertTrue(Pattern.compile(pattern).matcher(output).find(), () -> pattern + " is missing in " + output);
        }
    }
}
