package io.mqcontroller.it.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Installs and observes the release {@code mq}, in a namespace that enforces the restricted Pod Security Standard. */
final class HelmRelease implements AutoCloseable {
    static final String UPGRADE = "helm upgrade mq \"$ROOT/conf/helm/rocketmq\" --reuse-values --timeout 14m ";
    private static final String STATEFUL = "statefulset.kubernetes.io/pod-name";

    private final Shell shell;
    private final String namespace;

    record Pod(String name, String uid, String node, String ip, boolean ready, String restarts) {
        private static Pod parse(String line) {
            String[] field = line.split(" +");
            return new Pod(
                    field[0],
                    field[1],
                    field[2],
                    field[3],
                    field[4].equals("True") && field[5].equals("<none>"),
                    field[6]);
        }
    }

    HelmRelease(Shell shell, String namespace) {
        this.shell = shell;
        this.namespace = namespace;
        shell.run("kubectl create namespace " + namespace);
        shell.run("kubectl label namespace " + namespace + " pod-security.kubernetes.io/enforce=restricted");
        shell.run("kubectl config set-context --current --namespace " + namespace);
    }

    static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(4));
    }

    void install(String options) {
        shell.run("helm install mq \"$ROOT/conf/helm/rocketmq\""
                + " --values \"$ROOT/integration-tests/src/test/kubernetes/values.yaml\" " + options);
    }

    String host(String service) {
        return "mq-" + service + "." + namespace + ".svc";
    }

    /** The controllers, name servers and brokers. */
    List<Pod> pods() {
        return shell.run("kubectl get pods --no-headers -l " + STATEFUL
                        + " -o 'custom-columns=:.metadata.name,:.metadata.uid,:.spec.nodeName,:.status.podIP,"
                        + ":.status.conditions[?(@.type==\"Ready\")].status,:.metadata.deletionTimestamp,"
                        + ":.status.containerStatuses[0].restartCount'")
                .lines()
                .map(Pod::parse)
                .toList();
    }

    Pod pod(String name) {
        return pods().stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no Pod " + name));
    }

    /** The Pod to which the Service of broker-a leads. */
    Pod master() {
        String ip = shell.run("kubectl get endpointslice mq-broker-a -o 'jsonpath={.endpoints[0].addresses[0]}'");
        return pods().stream()
                .filter(pod -> pod.ip().equals(ip))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the Service leads to " + ip + ", which no Pod has"));
    }

    Pod slave() {
        return pod(master().name().endsWith("-0") ? "mq-broker-a-1" : "mq-broker-a-0");
    }

    String masterServiceIp() {
        return shell.run("kubectl get service mq-broker-a -o 'jsonpath={.spec.clusterIP}'");
    }

    /** Moves the controllers' leadership to a node. */
    void leadFrom(String node) {
        Pod controller = pods().stream()
                .filter(pod -> pod.node().equals(node) && pod.name().startsWith("mq-mqcontroller-"))
                .findFirst()
                .orElseThrow();
        String metrics = shell.run("curl --silent --fail http://" + controller.ip() + ":9880/metrics");
        if (metrics.lines().noneMatch(line -> line.matches("mqcontroller_is_leader\\S* 1.*"))) {
            mqctl("node transfer " + controller.name().replace("mq-mqcontroller-", "n"));
        }
    }

    int masterEpoch() {
        return Integer.parseInt(
                shell.run(
                        "kubectl get endpointslice mq-broker-a -o 'jsonpath={.metadata.annotations.mqcontroller/master-epoch}'"));
    }

    String probe(Pod broker, String path) {
        return shell.run("curl --silent --max-time 5 http://" + broker.ip() + ":10913" + path);
    }

    /** Also asks the brokers themselves, because the API lags behind a crash or a partition. */
    void awaitReady() {
        long expected = shell.run("kubectl get statefulsets --no-headers -o custom-columns=:.spec.replicas")
                .lines()
                .mapToLong(Long::parseLong)
                .sum();
        await("all Pods are ready").untilAsserted(() -> {
            List<Pod> pods = pods();
            assertEquals(expected, pods.stream().filter(Pod::ready).count(), pods::toString);
            pods.stream()
                    .filter(pod -> pod.name().startsWith("mq-broker-"))
                    .forEach(pod -> assertEquals("ok", probe(pod, "/readyz"), pod.name()));
            assertEquals("master", probe(master(), "/role"));
        });
    }

    String brokerId(String pod) {
        return shell.run("kubectl exec " + pod + " -- cut -d'#' -f3 /var/lib/mqcontroller/store/brokerIdentity");
    }

    String mqctl(String arguments) {
        return shell.run("kubectl exec mq-mqcontroller-0 -- /entrypoint mqctl -c /etc/mqcontroller/controller.conf "
                + arguments);
    }

    String mqadmin(String arguments) {
        return shell.run("kubectl exec mq-broker-a-0 -- mqadmin " + arguments);
    }

    void deleteAllPods(String options) {
        shell.run("kubectl delete pods -l " + STATEFUL + " " + options);
    }

    @Override
    public void close() {
        shell.run("helm uninstall mq --ignore-not-found --cascade background");
        shell.run("kubectl delete jobs,pods --all --now --wait=false");
    }
}
