package io.mqcontroller.it.scenario.performance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.Judgement;
import io.mqcontroller.it.fixtures.Judgement.Trial;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.Folders;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the reference application beside a crowd of other clients, on a secured cluster whose stores are aged. */
@NullMarked
@Tag("exclusive")
class AgedStoreIT {

    private static final int QUEUES = 500;

    /** Just enough bytes for a copy with a rate limit. */
    private static final int MESSAGES = 280_000;

    private static final int MESSAGE_BYTES = 4_096;

    private static final int EXPIRED_ENTRIES = 50_000;
    private static final int CLIENTS = 50;

    @Test
    void roleChangesAndAnEmptyReplica() {
        TestCluster.Builder settings = ReferenceCluster.recommended()
                .controllers(1)
                .brokerKey("mappedFileSizeCommitLog", Integer.toString(AgedStore.LOG_FILE_BYTES))
                .stores(small ->
                        new AgedStore(small.traits(), QUEUES, MESSAGES, MESSAGE_BYTES, EXPIRED_ENTRIES, small.nowMs()));
        try (ReferenceCluster cluster = ReferenceCluster.startSecured(settings);
                Load crowd = startCrowd(cluster);
                ReferenceApplication application =
                        cluster.startApplicationWithOwnTopicsOnly("shop", ReferenceApplication.HALF_RATE)) {
            EventRunner runner = new EventRunner(cluster, application);
            Trial kill = Trial.run(runner, ReferenceEvent.MASTER_KILLED);
            Trial switchover = Trial.run(runner, ReferenceEvent.SWITCHOVER);
            Trial copy = new Trial(
                    ReferenceEvent.SLAVE_KILLED,
                    runner.awaitHeadroom(),
                    runner.run("empty-replica", () -> replaceSlave(cluster)));
            Checker checker = application.finish();

            List<Trial> trials = List.of(kill, switchover, copy);
            Report.line("reference application, secured, on an aged store:\n"
                    + EventTable.of(checker.reports(runner.windows())) + trials);
            List<Send> judged = crowd.sends().stream()
                    .filter(send -> send.startMs() >= switchover.window().beginMs())
                    .filter(send -> (send.startMs() < copy.window().beginMs() ? switchover : copy)
                            .headroom()
                            .isEnough())
                    .toList();
            assertEquals(List.of(), Send.failed(judged));
            Judgement.conclude(
                    trials, checker.violations(Rule.DELIVERY), application.sends(), application.deliveries());
        }
    }

    private static Load startCrowd(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        DriverLauncher driver =
                new DriverLauncher(servers.folder(), servers.nameServer().address(), cluster.adminClientOptions());
        return Load.startCrowd(driver, servers.brokers(), CLIENTS);
    }

    private static void replaceSlave(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        Broker slave = cluster.slaves().get(0);
        slave.close();
        Folders.empty(slave.store());
        slave.start();
        servers.await(
                "the copy reports its remaining time",
                300,
                () -> slave.hasLogged("is copying its master's commit log"));
        String described = servers.await(
                "mqctl shows the copy",
                60,
                () -> cluster.mqctl("group", "describe", servers.groupName()),
                text -> text.contains("copying"));
        // The id of the emptied store is down.
        assertFalse(
                described.lines().anyMatch(line -> line.contains("not connected") && !line.contains(" down,")),
                described);
        servers.awaitAllInSync(600);
    }
}
