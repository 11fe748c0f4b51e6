package io.mqcontroller.it.grpc;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** Names the gRPC client libraries, and the commands that run their drivers. */
enum GrpcLibrary {
    JAVA("Java"),
    NODE("Node.js");

    private static final Path MODULE = Checkout.root().resolve("integration-tests/rocketmq/grpc-driver");
    private static final Path NODE_DRIVER = MODULE.resolve("target/node");

    private final String title;

    GrpcLibrary(String title) {
        this.title = title;
    }

    /** Maven lays out the Java client. The Node.js client is installed here, so that no other test needs npm. */
    static void install() {
        if (!Files.exists(MODULE.resolve("target/lib"))) {
            throw new IllegalStateException(
                    "the gRPC clients are missing: run 'mvn -q -DskipTests -Pproxy package' first");
        }
        try {
            Files.createDirectories(NODE_DRIVER);
            for (String file : List.of("package.json", "package-lock.json", "driver.js")) {
                Files.copy(
                        MODULE.resolve("src/main/node").resolve(file),
                        NODE_DRIVER.resolve(file),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> command = List.of("npm", "install", "--ignore-scripts", "--prefer-offline", "--no-audit");
        try (ManagedProcess npm = ManagedProcess.start("npm", NODE_DRIVER, command, Map.of())) {
            if (npm.awaitExit(300) != 0) {
                throw new IllegalStateException("cannot install the Node.js client:\n" + npm.tail(30));
            }
        }
    }

    List<String> command(Path home) {
        return switch (this) {
            case JAVA ->
                List.of(
                        Checkout.java(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        "-cp",
                        MODULE.resolve("target/classes") + ":" + MODULE.resolve("target/lib/*"),
                        "io.mqcontroller.it.grpcdriver.GrpcDriver");
            case NODE -> List.of("node", NODE_DRIVER.resolve("driver.js").toString());
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
