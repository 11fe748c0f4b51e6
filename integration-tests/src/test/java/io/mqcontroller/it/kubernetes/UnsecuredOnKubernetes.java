package io.mqcontroller.it.kubernetes;

import static io.mqcontroller.it.kubernetes.HelmRelease.UPGRADE;
import static io.mqcontroller.it.kubernetes.HelmRelease.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.kubernetes.HelmRelease.Pod;
import io.mqcontroller.it.process.ManagedProcess;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Runs the scenarios with the defaults of a release that was installed with 0.7.0, and then the procedures of docs/kubernetes.md. */
class UnsecuredOnKubernetes extends ClusterScenarios {
    UnsecuredOnKubernetes() {
        super("unsecured");
    }

    @BeforeAll
    void install() {
        release.install("--set global.rocketmq.secured=false,broker.replicas=2");
        startApplications(release.host("namesrv") + ":9876", ClientHost.inPod(shell));
    }

    /** Such a client never leaves a lost name server, with or without Kubernetes. So it gets one on another node. */
    @Test
    @Order(9)
    void aClientThatKeepsTimedOutConnectionsRecoversAtItsRouteRefresh() {
        Pod master = release.master();
        Pod first = release.pod("mq-namesrv-0");
        Pod nameServer = first.node().equals(master.node()) ? release.pod("mq-namesrv-1") : first;
        createTopic("old");
        ManagedProcess producer = ClientHost.inPod(shell)
                .with("-Dcom.rocketmq.remoting.client.closeSocketIfTimeout=false")
                .with("-Dcom.rocketmq.sendMessageWithVIPChannel=true")
                .client("send " + nameServer.ip() + ":9876 old rate=5");
        try (ObservedClient client = new ObservedClient("Java with the defaults of 4.4", producer, List.of())) {
            client.awaitFlow();
            partition("partition-node-old-client", master, client::awaitFlow);
            Report.line("kubernetes unsecured: " + client.pausesSince(0));
        }
    }

    @Test
    @Order(10)
    void clientsLeaveAFormerMasterThatKeepsRunning() {
        Pod former = release.master();
        String formerAddress = release.masterServiceIp() + ":" + (10911 + (release.masterEpoch() - 1) % 4);
        Instant began = Instant.now();
        planned("switchover", () -> {
            release.mqctl("group switchover broker-a");
            String connections = "nsenter --net=/run/netns/node4 conntrack -L -p tcp --state ESTABLISHED --orig-dst "
                    + release.masterServiceIp() + " --reply-src ";
            await("no connection to the Service leads to the former master")
                    .untilAsserted(() -> assertContains(" 0 flow entries", shell.run(connections + former.ip())));
            assertContains(
                    "ESTABLISHED", shell.run(connections + release.master().ip()));
        });
        assertEquals("slave", release.probe(former, "/role"));
        String unregistered = shell.run(
                "kubectl logs mq-namesrv-0 --since-time " + began + " | grep 'remove from brokerLiveTable OK'");
        assertContains(formerAddress, unregistered);
        assertContains(release.master().ip() + ":", unregistered);
    }

    @Test
    @Order(11)
    void aFailoverNeedsNoApiServer() {
        Pod master = release.master();
        Pod successor = release.slave();
        String rule = " INPUT -s 10.244.0.0/16 -p tcp --dport 6443 -j DROP";
        measure("kill-broker-without-api", () -> {
            shell.run("iptables -A" + rule);
            try {
                shell.run(signal(master, "KILL"));
                await("the slave is promoted")
                        .untilAsserted(() -> assertEquals("master", release.probe(successor, "/role")));
                await("the former master is back")
                        .untilAsserted(() -> assertEquals("ok", release.probe(master, "/readyz")));
                awaitRoute(successor.ip());
                awaitFlow();
                assertEquals(master.name(), release.master().name());
            } finally {
                shell.run("iptables -D" + rule);
            }
            awaitRoute(release.masterServiceIp());
        });
    }

    private void awaitRoute(String masterHost) {
        await("the master is registered as " + masterHost)
                .untilAsserted(() -> assertContains(
                        "0:" + masterHost + ":",
                        release.mqadmin("topicRoute -t pod").replace("\"", "")));
    }

    @Test
    @Order(12)
    void anUpgradeAndADrainWaitWhileANodeIsDown() {
        Pod master = release.master();
        String node = release.slave().node();
        planned("upgrade-with-node-down", () -> {
            shell.run("kubectl drain --delete-emptydir-data " + node);
            List<Pod> running = release.pods().stream().filter(Pod::ready).toList();
            try (ManagedProcess upgrade = shell.start(UPGRADE + "--set mqcontroller.podAnnotations.test=again")) {
                await("the rollout has replaced the pending controller, and waits for it")
                        .untilAsserted(() -> shell.run(
                                "kubectl logs job/mq-rollout --tail=1 | grep 'Z waiting for mq-mqcontroller-'"));
                assertContains(
                        "disruption budget",
                        shell.fail("kubectl drain --delete-emptydir-data --timeout=5s"
                                + " --pod-selector 'app.kubernetes.io/component in (broker, controller)' "
                                + master.node()));
                running.forEach(pod -> assertEquals(pod, release.pod(pod.name())));
                shell.run("kubectl uncordon node1 node2 node3");
                assertEquals(0, upgrade.awaitExit(Shell.TIMEOUT_SECONDS), () -> upgrade.tail(20));
            } finally {
                shell.run("kubectl uncordon node1 node2 node3");
            }
        });
    }

    @Test
    @Order(13)
    void aBrokenUpgradeStopsAtTheFirstSlaveAndIsRolledBack() {
        Pod master = release.master();
        String slave = release.slave().name();
        planned("broken-upgrade", () -> {
            shell.fail(UPGRADE + "--timeout 5s --set broker.configuration.masterLeaseMode=wrong");
            await("the slave rejects its configuration")
                    .untilAsserted(() -> assertContains("masterLeaseMode must be", shell.run("kubectl logs " + slave)));
            shell.run("helm rollback mq");
        });
        assertEquals(master, release.master());
    }

    @Test
    @Order(14)
    void aReplicaIsAddedAndRemovedWhileItIsMaster() {
        planned("add-and-remove-replica", () -> {
            shell.run(UPGRADE + "--set groups.broker-a.replicas=3");
            String id = release.brokerId("mq-broker-a-2");
            release.mqctl("group switchover broker-a --to " + id);

            release.mqctl("group check broker-a --wait");
            shell.run(UPGRADE + "--set groups.broker-a.replicas=2");
            release.mqctl("group clean broker-a " + id + " --yes");
            release.mqctl("group check broker-a --wait");
            shell.run("kubectl delete pvc store-mq-broker-a-2");
        });
    }

    @Test
    @Order(15)
    void aBrokerWithoutItsVolumeIsRebuilt() {
        String pod = release.master().name();
        String lostId = release.brokerId(pod);
        planned("replace-broker-volume", () -> {
            shell.run("kubectl delete pvc/store-" + pod + " pod/" + pod);
            release.awaitReady();
            assertNotEquals(lostId, release.brokerId(pod));
            release.mqctl("group clean broker-a " + lostId + " --yes");
            release.mqctl("group check broker-a --wait");
            // The final check for lost messages then reads the rebuilt store.
            release.mqctl("group switchover broker-a");
        });
        assertEquals(pod, release.master().name());
    }

    @Test
    @Order(16)
    void aSecondGroupAndTheProxyAreAddedWithoutARestart() {
        List<Pod> before = release.pods();
        shell.run(UPGRADE + "--set groups.broker-b.replicas=1");
        before.forEach(pod -> assertEquals(pod, release.pod(pod.name())));
        shell.run("helm test mq --filter name=mq-round-trip");
        String port = "kubectl get endpointslice -o 'jsonpath={.ports[0].port}' ";
        assertNotEquals(shell.run(port + "mq-broker-a"), shell.run(port + "mq-broker-b"));
        String mayUpdate = "kubectl auth can-i --as system:serviceaccount:unsecured:mq-broker-b update endpointslices/";
        assertEquals("yes", shell.run(mayUpdate + "mq-broker-b"));
        assertEquals("no", shell.fail(mayUpdate + "mq-broker-a"));
        shell.run(UPGRADE + "--set proxy.enabled=true");
        try (ObservedClient client = grpcClient(ClientHost.inPod(shell))) {
            client.awaitFlow();
        }
        before.forEach(pod -> assertEquals(pod, release.pod(pod.name())));
    }

    @Test
    @Order(17)
    void aControllerWithoutItsVolumeIsReplaced() {
        planned("replace-controller-volume", () -> {
            shell.run(UPGRADE + "--no-hooks --set mqcontroller.ids.1=n1b"
                    + " --set mqcontroller.configuration.controllerInitialClusterState=existing");
            shell.run("kubectl delete pvc/store-mq-mqcontroller-1 pod/mq-mqcontroller-1");
            await("the new controller runs")
                    .untilAsserted(() -> shell.run("curl --fail --max-time 2 'http://"
                            + release.pod("mq-mqcontroller-1").ip() + ":9880/livez'"));
            release.mqctl("node add n1b --address mq-mqcontroller-1." + release.host("mqcontroller-headless")
                    + ":9877 --wait");
            release.mqctl("node replace n1 n1b --yes --wait");
            shell.run(UPGRADE);
        });
        assertContains("n1b", release.mqctl("node list"));
        release.mqctl("health");
    }

    @Test
    @Order(18)
    void aGroupRunsWithoutItsService() {
        shell.run(UPGRADE + "--set groups.broker-b.service.enabled=false");
        shell.fail("kubectl get service mq-broker-b");
        shell.run("helm test mq --filter name=mq-round-trip");
    }

    @Test
    @Order(19)
    void theControllersObeyOnlyThePodsOfTheRelease() {
        String status = " -- env -u JAVA_OPTS mqctl --endpoints mq-mqcontroller:9877 group list";
        assertContains("broker-a", shell.run("kubectl exec mq-namesrv-0" + status));
        assertContains(
                "trustedHosts",
                shell.run("nsenter --net=/run/netns/node4 curl --silent http://"
                        + release.pod("mq-mqcontroller-0").ip() + ":9880/api/v1/state"));
    }

    @Test
    @Order(20)
    void theControllersChartChangesToOnDelete() {
        String chart =
                " alone \"$ROOT/conf/helm/mqcontroller\" --namespace default --set secured=false,nodeSelector.no=node";
        shell.run("helm install" + chart);
        shell.run("helm upgrade" + chart + " --set updateStrategy=OnDelete");
        shell.run("helm uninstall alone --namespace default");
    }
}
