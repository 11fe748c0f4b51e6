package io.mqcontroller.it.process;

import java.nio.file.Files;
import java.nio.file.Path;

/** Where the things a test starts lie in the checkout. */
public final class Checkout {
    /** The release of RocketMQ that tests use unless they name another. */
    public static final String NEWEST_RELEASE = "5.5.1";

    /** The release of the Java client in the tests' producers and consumers. */
    public static final String CLIENT_RELEASE = System.getProperty("it.clientRelease", NEWEST_RELEASE);

    private Checkout() {}

    /** Top folder of the checkout: system property {@code it.root}, else the nearest parent with both bin and pom.xml. */
    public static Path root() {
        String given = System.getProperty("it.root");
        if (given != null) {
            return Path.of(given).toAbsolutePath().normalize();
        }
        Path folder = Path.of("").toAbsolutePath();
        while (folder != null && !(Files.exists(folder.resolve("pom.xml")) && Files.exists(folder.resolve("raft")))) {
            folder = folder.getParent();
        }
        if (folder == null) {
            throw new IllegalStateException("not inside the checkout: run from it, or give -Dit.root=FOLDER");
        }
        return folder;
    }

    /** Class path of one Apache release, as the build laid it out. */
    public static String rocketMq(String version) {
        return rocketMqJars(version) + "/*";
    }

    /** Folder with the jars of one Apache release, as the build laid it out. */
    public static Path rocketMqJars(String version) {
        return existing(root().resolve("integration-tests/rocketmq/" + version + "/target/lib"));
    }

    /** The classes of the client driver. */
    static Path clientDriver() {
        return existing(root().resolve("integration-tests/rocketmq/client-driver/target/classes"));
    }

    /** The {@code java} this JVM itself runs on. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    static Path existing(Path path) {
        if (!Files.exists(path)) {
            throw new IllegalStateException(path + " is missing: run 'mvn -q -DskipTests package' first");
        }
        return path;
    }
}
