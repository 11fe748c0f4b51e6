package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.load.Load;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine with twice the work that it bears keeps its masters: one group with the agent for each ack rule, under producers. */
@Tag("exclusive")
class BusyMachineIT {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final int MINUTES = Integer.getInteger("busy.minutes", 5);
    private static final int BUSY_THREADS = 2 * PROCESSORS;
    /** What was sent is read back after so long, so that no history outgrows the heap. */
    private static final int MINUTES_OF_A_ROUND = 5;

    private final DoubleSummaryStatistics load = new DoubleSummaryStatistics();
    private final List<String> elections = new ArrayList<>();
    private long acknowledged;

    @Test
    void noMasterIsReplaced() throws InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (TestCluster allAck = TestCluster.of("busy").agents(2).start();
                TestCluster lease = TestCluster.of("busy")
                        .group("broker-b")
                        .agents(2)
                        .asynchronous()
                        .beside(allAck)) {
            lease.heal();
            for (int i = 0; i < BUSY_THREADS; i++) {
                threads.execute(BusyMachineIT::spin);
            }
            List<Watched> groups = List.of(new Watched(allAck), new Watched(lease));
            for (int left = MINUTES; left > 0; left -= MINUTES_OF_A_ROUND) {
                try (Load one = Load.start(allAck);
                        Load other = Load.start(lease)) {
                    watch(groups, Math.min(left, MINUTES_OF_A_ROUND));
                    one.finishAndCheck();
                    other.finishAndCheck();
                    acknowledged += one.acknowledged() + other.acknowledged();
                }
            }
        } finally {
            threads.shutdownNow();
        }
        Report.line(
                "%d minutes at a load of %.1f (%.1f to %.1f) on %d processors: %d messages acknowledged, %d elections"
                        .formatted(
                                MINUTES,
                                load.getAverage(),
                                load.getMin(),
                                load.getMax(),
                                PROCESSORS,
                                acknowledged,
                                elections.size()));
        assertEquals(List.of(), elections);
    }

    private void watch(List<Watched> groups, int minutes) throws InterruptedException {
        for (long second = 0; second < TimeUnit.MINUTES.toSeconds(minutes); second++) {
            TimeUnit.SECONDS.sleep(1);
            load.accept(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
            groups.forEach(Watched::look);
        }
    }

    private static void spin() {
        while (!Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }

    /** Notes each election of a group, and prints the logs while they still tell its cause. */
    private final class Watched {
        private final TestCluster group;
        private long masterEpoch;

        Watched(TestCluster group) {
            this.group = group;
            masterEpoch = group.awaitAllInSync().masterEpoch();
        }

        void look() {
            group.group().filter(view -> view.masterEpoch() != masterEpoch).ifPresent(view -> {
                masterEpoch = view.masterEpoch();
                elections.add(group.groupName() + ": " + view);
                System.out.println(group.describe());
            });
        }
    }
}
