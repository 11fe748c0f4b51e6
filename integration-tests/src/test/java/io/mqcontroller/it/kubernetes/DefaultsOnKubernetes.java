package io.mqcontroller.it.kubernetes;

import static io.mqcontroller.it.kubernetes.ClusterScenarios.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs both charts without a value about security or replicas, and upgrades releases of 0.7.0 without one. */
@Tag("network")
class DefaultsOnKubernetes {
    private static final String SECRETS =
            "kubectl get secrets -l mqcontroller/generated-for -o 'jsonpath={.items[*].data}'";

    @Test
    void aNewClusterIsSecuredAndHasThreeReplicas() {
        Shell shell = new Shell("defaults");
        try (HelmRelease release = new HelmRelease(shell, "defaults")) {
            release.install("--timeout 14m");

            assertContains("mq-round-trip", shell.run("helm test mq"));
            assertEquals("3", shell.run("kubectl get statefulset mq-broker-a -o 'jsonpath={.status.readyReplicas}'"));
            assertContains("every replica enforces", release.mqctl("group describe broker-a"));
            assertContains(
                    "NO_PERMISSION",
                    shell.fail(
                            "kubectl exec mq-namesrv-0 -- env -u JAVA_OPTS -u JAVA_OPT_EXT mqctl --tls --endpoints mq-mqcontroller:9877 group list"));

            String secrets = shell.run(SECRETS);
            assertContains("initAuthenticationUser", secrets);
            assertEquals("Complete", runPreparation(shell, "rocketmq"));
            assertEquals(secrets, shell.run(SECRETS));
        }
    }

    @Test
    void theControllersAloneAreSecured() {
        Shell shell = new Shell("alone");
        try (HelmRelease _ = new HelmRelease(shell, "alone")) {
            shell.run("helm install mq \"$ROOT/conf/helm/mqcontroller\" --wait");

            assertContains("Succeeded", shell.run("helm test mq"));
            assertContains("TLS", shell.fail("kubectl exec mq-mqcontroller-0 -- mqctl status"));
        }
    }

    @Test
    void aRendererWithoutTheClusterCannotSecureAnInstalledRelease() {
        Shell shell = new Shell("rendered");
        try (HelmRelease _ = new HelmRelease(shell, "rendered")) {
            shell.run("helm install mq \"$ROOT/conf/helm/mqcontroller\" --set secured=false,nodeSelector.no=node");

            assertEquals("Failed", runPreparation(shell, "mqcontroller"));
            assertContains("chose a new release's secured", shell.run("kubectl logs job/mq-mqcontroller-prepare"));
            assertEquals("", shell.run(SECRETS));
        }
    }

    @Test
    void anUpgradeKeepsTheDefaultsOfItsRelease() {
        new Shell("upgrades").run("\"$ROOT/integration-tests/src/test/kubernetes/check-upgrades\"");
    }

    /** Renders and runs the first Job as Argo CD would, and returns its result. */
    private static String runPreparation(Shell shell, String chart) {
        shell.run("helm template mq \"$ROOT/conf/helm/" + chart
                + "\" --show-only templates/prepare.yaml | kubectl apply -f -");
        String conditions = "kubectl get job mq-mqcontroller-prepare -o 'jsonpath={.status.conditions[*].type}'";
        return HelmRelease.await("the Job has ended")
                .until(() -> shell.run(conditions).replaceAll(".* ", ""), result -> result.matches("Complete|Failed"));
    }
}
