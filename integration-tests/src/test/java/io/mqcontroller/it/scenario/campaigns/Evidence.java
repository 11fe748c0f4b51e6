package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ProcessLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What is kept of a run that broke a promise: its story, and the logs and configurations of all processes. */
final class Evidence {
    private Evidence() {}

    static void keep(Outcome outcome, CampaignCluster cluster) throws IOException {
        Path kept = Checkout.root()
                .resolve("integration-tests/target/campaign/" + outcome.plan().seed());
        Files.createDirectories(kept);
        Files.writeString(kept.resolve("outcome.txt"), outcome + "\n" + cluster.describe());
        for (var part : cluster.folders().entrySet()) {
            ProcessLogs.copy(part.getValue(), kept.resolve(part.getKey()));
        }
    }
}
