package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Host;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks that a rejection in protected mode reaches the caller, with its address and the remedy. */
@NullMarked
final class Rejections {
    private Rejections() {}

    static void assertUntrusted(Host caller, OperatorCommand.Result result) {
        assertNotEquals(0, result.exitCode(), result::toString);
        assertUntrusted(caller, result.toString());
    }

    static void assertUntrusted(Host caller, String text) {
        assertTrue(saysUntrusted(caller, text), () -> "expected " + caller.address() + " and the remedy in: " + text);
    }

    static boolean saysUntrusted(Host caller, String text) {
        return text.contains(caller.address()) && text.contains(TestCluster.TRUSTED_HOSTS);
    }

    /** Waits until a broker has logged the command that admits its host. Fails as soon as it is registered instead. */
    static void awaitNotAdmitted(TestCluster cluster, Broker broker) {
        cluster.await(
                "the broker logs the command that admits it",
                90,
                () -> isRegistered(cluster, broker) || namesRemedy(cluster, broker));
        assertTrue(!isRegistered(cluster, broker), () -> broker.address() + " is a replica\n" + cluster.describe());
    }

    private static boolean isRegistered(TestCluster cluster, Broker broker) {
        return cluster.group()
                .filter(view -> view.addresses().containsValue(broker.address()))
                .isPresent();
    }

    private static boolean namesRemedy(TestCluster cluster, Broker broker) {
        String arguments = cluster.groupName() + " " + broker.host().address();
        return Stream.concat(broker.logLines().stream(), broker.process().lines().stream())
                .anyMatch(line -> line.contains("mqctl group admit ") && line.contains(arguments));
    }
}
