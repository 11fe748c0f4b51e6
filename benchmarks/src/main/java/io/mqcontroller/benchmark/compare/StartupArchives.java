package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ClassArchives;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Provides class-data archives of the servers' startup, which shorten the restarts between events. */
final class StartupArchives {
    private StartupArchives() {}

    /** Creates them if necessary. Every RocketMQ process that starts afterwards uses them. */
    static void use() throws IOException {
        Path directory = Checkout.root().resolve("benchmarks/target/class-archives");
        System.setProperty("it.classArchives", directory.toString());
        ClassArchives archives = ClassArchives.of(Checkout.NEWEST_RELEASE).orElseThrow();
        // Concurrent runs share the directory.
        try (FileChannel lock =
                FileChannel.open(Path.of(directory + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!archives.isCurrent()) {
                System.out.println("creating class-data archives in " + directory);
                archives.create(() -> TestCluster.of("training")
                        .longTimeouts()
                        .controllers(1)
                        .agents(1)
                        .brokerKey("timerWheelEnable", "true")
                        .start()
                        .close());
            }
        }
    }
}
