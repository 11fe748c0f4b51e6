package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Ports;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a planned switchover to a real broker that can't become master, with asynchronous replication and under load. */
class FailedPromotionIT extends ClusterScenario {
    private static final String CAUSE = "its switch to master failed";

    private OperatorCommand mqctl;

    FailedPromotionIT() {
        super(TestCluster.of("failed-promotion")
                .longTimeouts()
                .controllers(1)
                .brokers(1)
                .agents(1)
                .asynchronous());
    }

    @Test
    void theOldMasterGetsTheRoleBackAndTheSlaveIsElectableOnceTheCauseIsGone()
            throws IOException, IllegalConnectorArgumentsException {
        mqctl = new OperatorCommand(
                cluster.folder(), cluster.controllers().nodes().get(0).address());
        Broker master = cluster.master();
        int debugPort = Ports.free();
        Broker slave = cluster.add(Map.of());
        slave.use(BrokerKind.WITH_AGENT);
        slave.addJvmOption(PromotionFault.jvmOption(debugPort));
        slave.start();
        long epoch = cluster.awaitAllInSync().masterEpoch();

        try (Load workload = Load.start(cluster, Client.producer(100, 2_000))) {
            long beganMs = System.currentTimeMillis();
            OperatorCommand.Result failed;
            PromotionFault fault = new PromotionFault(debugPort);
            try (fault) {
                failed = switchOverWhenEligible(slave);
            }
            assertEquals(4, failed.exitCode(), failed.toString());
            assertTrue(
                    failed.errors().contains("PROMOTION_FAILED: ")
                            && failed.errors().contains(CAUSE),
                    failed.toString());
            workload.awaitMore(100);
            assertEquals(epoch + 2, cluster.awaitAllInSync().masterEpoch());
            assertEquals(master, cluster.master());
            Report.line("agents, lease, failed promotion: writes paused for "
                    + workload.history().longestSilenceMs(beganMs) + " ms, "
                    + Send.failed(workload.sends()).size() + " sends failed");

            String group = mqctl.run("group", "describe", TestCluster.GROUP).output();
            assertTrue(group.contains(CAUSE) && group.contains("no replica could take over"), group);

            OperatorCommand.Result done = switchOverWhenEligible(slave);
            assertEquals(0, done.exitCode(), done.toString());
            workload.awaitMore(100);
            cluster.awaitAllInSync();
            assertEquals(slave, cluster.master());
            workload.finishAndCheck();
        }
    }

    private OperatorCommand.Result switchOverWhenEligible(Broker to) {
        long id = to.id().orElseThrow();
        cluster.await(
                "replica " + id + " is eligible",
                90,
                () -> switchOver(id, "--dry-run").exitCode() == 0);
        return switchOver(id, "--limit=3s");
    }

    private OperatorCommand.Result switchOver(long id, String option) {
        return mqctl.run("group", "switchover", TestCluster.GROUP, "--to", Long.toString(id), option);
    }
}
