package io.mqcontroller.it.kubernetes;

import static io.mqcontroller.it.kubernetes.HelmRelease.UPGRADE;
import static io.mqcontroller.it.kubernetes.HelmRelease.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.ManagedProcess;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Runs the scenarios with TLS, authentication and node ports, for clients in a Pod and outside the Pod network. */
class SecuredOnKubernetes extends ClusterScenarios {
    private static final String NAME_SERVER = "10.200.0.14:30876";
    private static final String SECRET = UUID.randomUUID().toString();
    private static final String TLS = "-Dtls.enable=true -Dtls.test.mode.enable=false -Dtls.client.authServer=true"
            + " -Dtls.client.trustCertPath=\"$PWD/tls.crt\"";
    private static final String USER = "-Dit.user=admin -Dit.password=admin-" + SECRET;

    private ClientHost pod;

    SecuredOnKubernetes() {
        super("secured");
    }

    @BeforeAll
    void install() {
        shell.run(
                """
                openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=rocketmq -keyout tls.key -out tls.crt \\
                    -addext 'subjectAltName=DNS:*.secured.svc,DNS:*.mq-mqcontroller-headless.secured.svc'
                kubectl create secret generic rocketmq-tls --from-file=tls.crt --from-file=tls.key --from-file=ca.crt=tls.crt
                kubectl create secret generic rocketmq-credentials \\
                    --from-literal=innerClientAuthenticationCredentials='{"accessKey": "inner", "secretKey": "%1$s"}' \\
                    --from-literal=initAuthenticationUser='{"username": "admin", "password": "admin-%1$s"}'
                kubectl apply -f "$ROOT/integration-tests/src/test/kubernetes/monitoring-kinds.yaml"
                kubectl wait --for=condition=Established crd --all
                """
                        .formatted(SECRET));
        release.install("--set global.rocketmq.secured=true,monitoring.enabled=true"
                + " --set nameServer.service.type=NodePort,nameServer.service.nodePort=30876"
                + " --set groups.broker-a.service.type=NodePort,groups.broker-a.service.nodePort=30911"
                + " --set groups.broker-a.service.advertisedAddress=10.200.0.14:30911");
        shell.fail("nsenter --net=/run/netns/outside curl --max-time 1 http://"
                + release.master().ip() + ":10913/livez");
        pod = ClientHost.inPod(shell);
        startApplications(
                NAME_SERVER,
                pod.with(TLS).with(USER),
                ClientHost.outside(shell).with(TLS).with(USER));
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
        sendAndConsumeByGrpc(pod.with(TLS).with(USER));
        try (ManagedProcess client = pod.with(TLS).grpcClient(release.host("proxy") + ":8081 grpc 200")) {
            assertNotEquals(0, client.awaitExit(120), () -> client.tail(20));
        }
        String remoting = release.host("proxy") + ":8080";
        assertCannotSend(pod.with(TLS), remoting);
        try (ManagedProcess producer =
                pod.with(TLS).with(USER).client("produce " + remoting + " grpc proxied 5 3000")) {
            await("a send through the proxy").untilAsserted(() -> assertContains("SEND_OK", producer.tail(10)));
            producer.endInput(60);
        }
    }

    private static void assertCannotSend(ClientHost host, String nameServer) {
        try (ManagedProcess producer = host.client("produce " + nameServer + " pod rejected 5 3000")) {
            await("three attempts").until(() -> Send.parse(producer.lines()).size() >= 3);
            producer.endInput(60);
            assertFalse(Send.parse(producer.lines()).stream().anyMatch(Send::isAcknowledged));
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
    @Order(14)
    void theBrokersExportMetrics() {
        assertContains(
                "rocketmq_messages_in_total",
                shell.run("curl --silent --fail http://" + release.master().ip() + ":5557/metrics"));
    }
}
