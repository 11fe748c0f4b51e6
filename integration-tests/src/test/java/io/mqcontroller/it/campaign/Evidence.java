package io.mqcontroller.it.campaign;

import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** What is kept of a run that broke a promise: its story, and the logs and configurations of all processes. */
public final class Evidence {
    private static final List<String> KEPT = List.of(".log", ".conf", "epochFileCheckpoint", "brokerIdentity");

    private Evidence() {}

    static void keep(Outcome outcome, CampaignCluster cluster) throws IOException {
        Path kept = Checkout.root()
                .resolve("integration-tests/target/campaign/" + outcome.plan().seed());
        Files.createDirectories(kept);
        Files.writeString(kept.resolve("outcome.txt"), outcome + "\n" + cluster.describe());
        for (var part : cluster.folders().entrySet()) {
            copy(part.getValue(), kept.resolve(part.getKey()));
        }
    }

    /** Copies the logs and configurations of a cluster. Its processes still run, so files come and go meanwhile. */
    public static void copy(Path from, Path to) throws IOException {
        try {
            if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> parts = Files.list(from)) {
                    for (Path part : parts.toList()) {
                        copy(part, to.resolve(part.getFileName()));
                    }
                }
            } else if (KEPT.stream().anyMatch(from.toString()::endsWith)) {
                Files.createDirectories(to.getParent());
                Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (NoSuchFileException gone) {
            // The rest is worth keeping.
        }
    }
}
