package io.mqcontroller.it.kubernetes;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;

/**
 * Starts the client drivers in a Pod, or on a machine outside the Pod network.
 *
 * @param java the command that starts a JVM there, with its options
 */
record ClientHost(Shell shell, String name, String java) {
    private static final String OPTIONS = " -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ";
    private static final String MODULES = "\"$ROOT\"/integration-tests/rocketmq/";

    /** The Pod is in another namespace than the release, and sees the checkout. */
    static ClientHost inPod(Shell shell) {
        shell.run("""
                image=$(kubectl get pod mq-namesrv-0 -o 'jsonpath={.spec.containers[0].image}')
                kubectl --namespace default apply -f - << YAML
                apiVersion: v1
                kind: Pod
                metadata: {name: clients}
                spec:
                  nodeName: node4
                  securityContext: {runAsUser: 0}
                  volumes: [{name: checkout, hostPath: {path: "$ROOT"}}]
                  containers:
                    - name: clients
                      image: $image
                      args: [sleep, infinity]
                      resources: {requests: {cpu: 1}}
                      volumeMounts: [{name: checkout, mountPath: "$ROOT"}]
                YAML
                kubectl --namespace default wait --for=condition=Ready pod/clients --timeout=2m
                """);
        return new ClientHost(shell, "pod", "kubectl --namespace default exec -i clients -- java");
    }

    static ClientHost outside(Shell shell) {
        return new ClientHost(shell, "outside", "nsenter --net=/run/netns/outside " + Checkout.java());
    }

    ClientHost with(String javaOptions) {
        return new ClientHost(shell, name, java + " " + javaOptions);
    }

    ManagedProcess client(String arguments) {
        return start("client-driver", Checkout.NEWEST_RELEASE, "io.mqcontroller.it.driver.ClientDriver " + arguments);
    }

    ManagedProcess grpcClient(String arguments) {
        return start("grpc-driver", "grpc-driver", "io.mqcontroller.it.grpcdriver.GrpcDriver " + arguments);
    }

    private ManagedProcess start(String driver, String libraries, String main) {
        return shell.start(java + OPTIONS + "-Duser.home=\"$PWD/client-$$\" -cp " + MODULES + driver
                + "/target/classes:" + MODULES + libraries + "/target/lib/'*' " + main);
    }
}
