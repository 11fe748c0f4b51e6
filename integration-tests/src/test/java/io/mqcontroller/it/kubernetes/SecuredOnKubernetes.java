package io.mqcontroller.it.kubernetes;

import static io.mqcontroller.it.kubernetes.HelmRelease.UPGRADE;
import static io.mqcontroller.it.kubernetes.HelmRelease.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.kubernetes.HelmRelease.Pod;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.manual.ManualPage;
import io.mqcontroller.it.process.ManagedProcess;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scenarios with the recommended values, TLS, authentication and node ports, for clients in a Pod and outside the Pod network. */
class SecuredOnKubernetes extends ClusterScenarios {
    private static final String NAME_SERVER = "10.200.0.14:30876";
    private static final String SECRET = UUID.randomUUID().toString();
    private static final String TLS = "-Dtls.enable=true -Dtls.test.mode.enable=false -Dtls.client.authServer=true"
            + " -Dtls.client.trustCertPath=\"$PWD/ca.crt\"";
    private static final String USER = "-Dit.user=admin -Dit.password=admin-" + SECRET;

    private ClientHost pod;

    SecuredOnKubernetes() {
        super("secured");
    }

    @BeforeAll
    void install() {
        shell.run(certificateStep(0));
        shell.run(certificateStep(1));
        shell.run("""
                kubectl create secret generic rocketmq-credentials \\
                    --from-literal=innerClientAuthenticationCredentials='{"accessKey": "inner", "secretKey": "%1$s"}' \\
                    --from-literal=initAuthenticationUser='{"username": "admin", "password": "admin-%1$s"}'
                kubectl apply -f "$ROOT/integration-tests/src/test/kubernetes/monitoring-kinds.yaml"
                kubectl wait --for=condition=Established crd --all
                """.formatted(SECRET));
        release.install("--values \"$ROOT/conf/helm/rocketmq/values-recommended.yaml\""
                + " --set global.rocketmq.secured=true,monitoring.enabled=true,proxy.enabled=true"
                + " --set nameServer.service.type=NodePort,nameServer.service.nodePort=30876"
                + " --set groups.broker-a.service.type=NodePort,groups.broker-a.service.nodePort=30911"
                + " --set groups.broker-a.service.advertisedAddress=10.200.0.14:30911,groups.broker-a.service.ports=4");
        shell.fail("nsenter --net=/run/netns/outside curl --max-time 1 http://"
                + release.master().ip() + ":10913/livez");
        pod = ClientHost.inPod(shell);
        observe(grpcClient(pod.with(TLS).with(USER)));
        startApplications(NAME_SERVER, ClientHost.outside(shell).with(TLS).with(USER));
    }

    private static String certificateStep(int index) {
        return ManualPage.read("kubernetes.md").commands("tls-and-authentication").stream()
                .filter(command -> command.contains("openssl"))
                .toList()
                .get(index)
                .replace(".rocketmq.svc", ".secured.svc");
    }

    @Test
    @Order(10)
    void clientsNeedTlsAndCredentials() {
        assertCannotSend(pod.with(TLS), NAME_SERVER);
        assertCannotSend(pod.with(USER), NAME_SERVER);
        assertContains(
                "NO_PERMISSION",
                shell.fail(
                        "kubectl exec mq-namesrv-0 -- env -u JAVA_OPTS -u JAVA_OPT_EXT mqctl --tls --endpoints mq-mqcontroller:9877 group list"));
        assertContains("broker-a", release.mqctl("group list"));
    }

    @Test
    @Order(11)
    void theProxyServesOnlyClientsWithCredentials() {
        try (ManagedProcess client = pod.with(TLS).grpcClient(release.host("proxy") + ":8081 grpc 200")) {
            assertNotEquals(0, client.awaitExit(120), () -> client.tail(20));
        }
        String remoting = release.host("proxy") + ":8080";
        assertCannotSend(pod.with(TLS), remoting);
        try (ManagedProcess producer = pod.with(TLS)
                .with(USER)
                .client("send " + remoting + " grpc keys=proxied rate=5 " + Client.SINGLE_ATTEMPT)) {
            await("a send through the proxy").untilAsserted(() -> assertContains("SEND_OK", producer.tail(10)));
            producer.endInput(60);
        }
    }

    private static void assertCannotSend(ClientHost host, String nameServer) {
        try (ManagedProcess producer =
                host.client("send " + nameServer + " grpc keys=rejected rate=5 " + Client.SINGLE_ATTEMPT)) {
            await("three attempts")
                    .until(() -> History.of(producer.lines()).sends().size() >= 3);
            producer.endInput(60);
            assertFalse(History.of(producer.lines()).sends().stream().anyMatch(Send::isAcknowledged));
        }
    }

    @Test
    @Order(12)
    void noLogShowsASecret() {
        assertContains("secured_mq-broker-a-0", shell.run("grep -rl 'boot success' " + POD_LOGS));
        assertEquals("", shell.fail("grep -r " + SECRET + " " + POD_LOGS));
    }

    @Test
    @Order(13)
    void anUpgradeThatOmitsTheSwitchIsRejected() {
        assertContains(
                "differs from the installed release", shell.fail(UPGRADE + "--set global.rocketmq.secured=false"));
    }

    @Test
    @Order(13)
    void aNewReleaseEnforcesReplicationTlsAndCannotDropItInOneStep() {
        assertContains("every replica enforces", release.mqctl("group describe broker-a"));
        assertContains("from enforcing to off", shell.fail(UPGRADE + "--set broker.configuration.replicationTls=off"));
    }

    @Test
    @Order(14)
    void theBrokersExportMetrics() {
        assertContains(
                "rocketmq_messages_in_total",
                shell.run("curl --silent --fail http://" + release.master().ip() + ":5557/metrics"));
    }

    @Test
    @Order(15)
    void eachBrokerHasItsNodesZoneAndTheEndpointNamesItsPod() {
        String described = release.mqctl("group describe broker-a -o json");
        List.of("zone1", "zone2", "zone3").forEach(zone -> assertContains(zone, described));
        Pod master = release.master();
        assertEquals(
                master.name() + " " + master.node(),
                shell.run(
                        "kubectl get endpointslice mq-broker-a -o 'jsonpath={.endpoints[0].targetRef.name} {.endpoints[0].nodeName}'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-key tls.key", "-newkey rsa:2048"})
    @Order(16)
    void aRenewedCertificateNeedsNoRestart(String key) {
        List<Pod> before = release.pods();
        String proxy = shell.run(
                "kubectl get pods -l app.kubernetes.io/component=proxy -o 'jsonpath={.items[0].status.podIP}'");
        planned("renew-certificate", () -> {
            shell.run(certificateStep(1).replace("-newkey rsa:2048", key));
            String renewed = shell.run("cat tls.crt");
            for (String address : List.of(
                    NAME_SERVER,
                    "10.200.0.14:30911",
                    release.pod("mq-mqcontroller-0").ip() + ":9877",
                    proxy + ":8080",
                    proxy + ":8081")) {
                await(address + " serves it")
                        .untilAsserted(() -> assertContains(
                                renewed, shell.run("openssl s_client -alpn h2 -connect " + address + " < /dev/null")));
            }
        });
        assertEquals(before, release.pods());
    }

    @Test
    @Order(17)
    void theGroupCommandsWorkInAControllersPod() {
        shell.run(UPGRADE + "--set groups.broker-b.replicas=1");
        // The application outside cannot reach this group, so it gets no topics.
        assertContains("would add", release.mqctl("group add broker-b --dry-run"));
        assertContains("drained", release.mqctl("group retire broker-b --yes --wait --settle 1s"));
        shell.run(UPGRADE.replace("--reuse", "--reset-then-reuse") + "--set groups.broker-b=null");
        await("its lease has expired").untilAsserted(() -> release.mqctl("group clean broker-b --all --yes"));
    }

    /** Local volumes do not grow, so this covers only the claims and the StatefulSet. */
    @Test
    @Order(18)
    void volumesAreEnlargedWithoutARestart() {
        List<Pod> before = release.pods();
        ManualPage.read("kubernetes.md").commands("enlarge-a-volume").forEach(shell::run);
        shell.run(UPGRADE + "--set broker.persistence.size=100Gi");
        assertEquals(before, release.pods());
    }
}
