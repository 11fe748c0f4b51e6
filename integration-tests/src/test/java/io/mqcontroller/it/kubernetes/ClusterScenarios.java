package io.mqcontroller.it.kubernetes;

import static io.mqcontroller.it.kubernetes.HelmRelease.UPGRADE;
import static io.mqcontroller.it.kubernetes.HelmRelease.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Headroom;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.grpc.TopicType;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.kubernetes.HelmRelease.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the events that every release must survive, one after the other under the same clients, and reports their pauses. */
@Tag("network")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ClusterScenarios {
    static final String POD_LOGS = "\"$IT_KUBERNETES\"/cluster/node*/kept-logs";
    /** Four nodes share the cores. At the full rate, the pauses would measure only their overload. */
    private static final String LOW_RATE = "-Dit.slowdown=5";

    final Shell shell;
    final HelmRelease release;
    /** By the name of the host, which is also that of the topic. */
    private final Map<String, ReferenceApplication> applications = new LinkedHashMap<>();

    private final List<EventWindow> events = new ArrayList<>();
    private final List<ObservedClient> otherClients = new ArrayList<>();
    private final String variant;

    ClusterScenarios(String variant) {
        this.variant = variant;
        shell = new Shell(variant);
        release = new HelmRelease(shell, variant);
    }

    final void startApplications(String nameServer, ClientHost... hosts) {
        for (ClientHost host : hosts) {
            applications.put(
                    host.name(),
                    new ReferenceApplication(
                            host.with(LOW_RATE).client("application " + nameServer + " " + host.name() + " broker-a")));
        }
        applications.values().forEach(ReferenceApplication::awaitBalanced);
    }

    final void awaitFlow() {
        applications.values().forEach(ReferenceApplication::awaitFlow);
        otherClients.forEach(ObservedClient::awaitFlow);
    }

    /** Keeps a further client running through the remaining events. */
    final void observe(ObservedClient client) {
        otherClients.add(client);
        client.awaitFlow();
    }

    final ObservedClient grpcClient(ClientHost host) {
        createTopic("grpc");
        shell.run("kubectl rollout status deployment/mq-proxy --timeout=4m");
        return new ObservedClient(
                "gRPC", host.grpcClient(release.host("proxy") + ":8081 grpc 200"), TopicType.NORMAL.consumers());
    }

    final void createTopic(String topic) {
        assertContains(
                "success",
                release.mqadmin("updateTopic -c DefaultCluster -r 4 -w 4 -a +message.type=NORMAL -t " + topic));
    }

    @AfterAll
    final void nothingAcknowledgedIsLost() {
        try (release) {
            otherClients.forEach(ObservedClient::close);
            applications.values().forEach(ReferenceApplication::stopSending);
            assertAll(applications.entrySet().stream().map(entry -> () -> finish(entry.getKey(), entry.getValue())));
        }
    }

    private void finish(String host, ReferenceApplication application) {
        try (application) {
            Checker checker = application.finish();
            Report.line("kubernetes " + variant + ", client " + host + ":\n" + EventTable.of(checker.reports(events)));
            assertEquals(List.of(), checker.violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM, Rule.WRONG_OFFSET));
        }
    }

    @Test
    @Order(1)
    final void helmTestPasses() {
        assertContains("mq-round-trip", shell.run("helm test mq"));
    }

    @Test
    @Order(2)
    final void deletingTheMastersPodFailsNoSend() {
        planned(
                "delete-pod",
                () -> failOver("kubectl delete pod " + release.master().name()));
    }

    @Test
    @Order(3)
    final void aKilledBrokerRestartsInsideItsContainer() {
        Pod master = release.master();
        measure("kill-broker", () -> failOver(signal(master, "KILL")));
        // One slow probe of the cold broker makes its Pod unready for a second.
        await("the same container is ready").untilAsserted(() -> assertEquals(master, release.pod(master.name())));
        assertContains(
                "master is " + release.master().ip(),
                shell.run("kubectl exec " + master.name()
                        + " -- cat /var/lib/mqcontroller/logs/rocketmqlogs/companion.log"));
        // No exited companion is left as a zombie.
        assertEquals(
                "",
                shell.fail(
                        "kubectl exec " + master.name() + " -- sh -c 'grep zombie /proc/[0-9]*/status' 2> /dev/null"));
    }

    @Test
    @Order(4)
    final void aForceDeletedMasterIsReplaced() {
        measure(
                "force-delete-pod",
                () -> failOver("kubectl delete pod --force --grace-period=0 "
                        + release.master().name()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Order(5)
    final void aMasterOnAPartitionedNodeIsReplacedAndNeverTakesTheServiceBack(boolean withLeader) {
        Pod master = release.master();
        release.leadFrom(withLeader ? master.node() : release.slave().node());
        partition("partition-node" + (withLeader ? "-with-leader" : ""), master, this::awaitFlow);
    }

    /** Keeps the master's node partitioned until it is replaced and the clients have recovered. */
    final void partition(String name, Pod master, Runnable awaitRecovery) {
        int epoch = release.masterEpoch();
        measure(name, () -> {
            try {
                // The node keeps its carrier, so it learns nothing from its own interface.
                shell.run("ip link set " + master.node() + " nomaster");
                assertAbandonsItsRegistration(master);
                awaitMasterAfter(epoch);
                awaitRecovery.run();
            } finally {
                shell.run("ip link set " + master.node() + " master hub");
            }
        });
        assertNotEquals(master.name(), release.master().name());
    }

    /** A closed socket that still had the request would deliver it later, and the name server would drop the shared address. */
    private void assertAbandonsItsRegistration(Pod partitioned) {
        String pid = shell.run("{ grep -lszxF MQBROKER_brokerIP1=" + partitioned.ip()
                + " /proc/[0-9]*/environ || true; } | cut -d/ -f3 | sed -n 1p");
        String unsent = "nsenter --net --target " + pid + " ss -Htn dport = :9876 | awk '$3 > 1'";
        await("a registration is stuck").until(() -> shell.run(unsent).contains("ESTAB"));
        assertEquals("", await("it times out").until(() -> shell.run(unsent), sockets -> !sockets.contains("ESTAB")));
    }

    @Test
    @Order(6)
    final void anUpgradeRestartsEverythingWithOneSwitchoverAndFailsNoSend() {
        List<Pod> before = release.pods();
        int epoch = release.masterEpoch();
        planned("upgrade", () -> shell.run(UPGRADE + "--set global.rocketmq.restartedAt=once"));
        before.forEach(pod -> assertNotEquals(pod.uid(), release.pod(pod.name()).uid(), pod.name()));
        assertEquals(epoch + 1, release.masterEpoch());
        // No stopping slave stayed connected, and so delayed sends, while its store dropped their messages.
        assertEquals("", shell.fail("grep -r 'master pushed offset not equal' " + POD_LOGS));
    }

    @Test
    @Order(7)
    final void drainingEachNodeFailsNoSend() {
        planned("drain", () -> List.of("node1", "node2", "node3").forEach(this::drain));
    }

    /** Does not wait for the previous node's Pods to return: the disruption budgets must do that. */
    private void drain(String node) {
        try {
            shell.run("kubectl drain --delete-emptydir-data --timeout=5m " + node);
        } finally {
            shell.run("kubectl uncordon " + node);
        }
    }

    @Test
    @Order(8)
    final void theClusterRecoversWhenAllPodsAreDeletedAtOnce() {
        List<Pod> before = release.pods();
        measure("delete-all-pods", () -> release.deleteAllPods("--now"));
        before.forEach(pod -> assertNotEquals(pod.ip(), release.pod(pod.name()).ip(), pod.name()));
    }

    /** The command that signals the broker's process in its container. */
    static String signal(Pod pod, String signal) {
        return "kubectl exec " + pod.name() + " -- sh -c 'kill -" + signal
                + " $(grep -l \"[A]gentBrokerMain\" /proc/[0-9]*/cmdline | sed s/cmdline/comm/"
                + " | xargs grep -L mqbroker-memory | cut -d/ -f3)'";
    }

    final void failOver(String command) {
        int epoch = release.masterEpoch();
        shell.run(command);
        awaitMasterAfter(epoch);
    }

    private void awaitMasterAfter(int epoch) {
        await("the Service has a new master").until(() -> release.masterEpoch() > epoch);
    }

    /** No plain synchronous send may fail. The client retries other kinds less or not at all, so their failures are only reported. */
    final void planned(String name, Runnable event) {
        Headroom headroom = Headroom.await(Duration.ofSeconds(20));
        long sinceMs = System.currentTimeMillis();
        measure(name, event);
        assertEquals(
                List.of(),
                applications.values().stream()
                        .flatMap(application -> application.sends().stream())
                        .filter(send -> send.endMs() >= sinceMs
                                && !send.isAcknowledged()
                                && MessageKind.of(send.key()) == MessageKind.SYNC)
                        .toList(),
                "before the event, the CPU was " + Math.round(100 * headroom.busyShare()) + "% busy");
    }

    /** The figures cover the time until every Pod is ready again. */
    final void measure(String name, Runnable event) {
        long sinceMs = System.currentTimeMillis();
        event.run();
        release.awaitReady();
        awaitFlow();
        long endMs = System.currentTimeMillis();
        events.add(new EventWindow(name, sinceMs, sinceMs, endMs));
        Report.line("kubernetes " + variant + " " + name + " took=" + (endMs - sinceMs) / 1_000 + "s "
                + otherClients.stream()
                        .map(client -> client.pausesSince(sinceMs))
                        .toList());
    }

    static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), () -> "expected \"" + expected + "\" in:\n" + text);
    }
}
