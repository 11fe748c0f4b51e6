package io.mqcontroller.benchmark;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** Measures for how long nothing can be changed when the controllers' leader is killed. A change is the first id of a new group. */
final class LeaderLoss {
    private static final int ANSWER_WITHIN_MS = 500;
    /** Else the controller that came back last would not have applied any change yet. */
    private static final int CHANGES_BEFORE = 100;

    private final ControllerCluster controllers;
    private int groups;

    private LeaderLoss(ControllerCluster controllers) {
        this.controllers = controllers;
    }

    static void measure(ControllerKind kind, Map<String, String> configuration, int rounds, Measurements measurements) {
        TestCluster.Builder builder =
                TestCluster.of("leader-loss").kind(kind).brokers(0).launcherJvms();
        configuration.forEach(builder::controllerKey);
        try (TestCluster cluster = builder.prepare()) {
            LeaderLoss loss = new LeaderLoss(cluster.controllers());
            for (int round = 0; round < rounds; round++) {
                cluster.heal();
                measurements.add("leader killed: time without a change, ms", false, kind, (double) loss.measureMs());
            }
        }
    }

    /** Kills the leader, which stays down; the time from the last change before that to the first one after it. */
    private long measureMs() {
        ControllerNode leader = controllers.awaitLeader();
        for (int i = 0; i < CHANGES_BEFORE; i++) {
            awaitChange();
        }
        long beganNanos = System.nanoTime();
        leader.process().kill();
        awaitChange();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    private void awaitChange() {
        Awaitility.await("a controller makes a change")
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> controllers.nodes().stream().anyMatch(this::changes));
    }

    private boolean changes(ControllerNode node) {
        try (ControllerClient client = new ControllerClient(node.address(), ANSWER_WITHIN_MS)) {
            return client.applyBrokerId("leader-loss", "group-" + ++groups, 1, "127.0.0.1:1;1")
                            .code()
                    == 0;
        } catch (IOException down) {
            return false;
        }
    }
}
