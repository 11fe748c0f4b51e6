package io.mqcontroller.it.suite;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ClassArchives;
import java.io.IOException;

/** Creates the {@link ClassArchives} from a small cluster with one process of each kind. The build runs it before a suite. */
public final class ClassArchiveTraining {
    private ClassArchiveTraining() {}

    public static void main(String[] args) throws IOException {
        ClassArchives.of(Checkout.NEWEST_RELEASE).orElseThrow().create(ClassArchiveTraining::train);
    }

    private static void train() {
        try (TestCluster cluster = TestCluster.of("training")
                        .longTimeouts()
                        .controllers(1)
                        .agents(1)
                        .brokerKey("useTLS", "true")
                        .brokerKey("timerWheelEnable", "true")
                        .brokerKey("allAckInSyncStateSet", "true")
                        .start();
                Load workload = Load.start(cluster)) {
            new AdminTool(
                            Checkout.NEWEST_RELEASE,
                            cluster.folder(),
                            cluster.nameServer().address())
                    .run("clusterList");
            workload.finishAndCheck();
        }
    }
}
