package io.mqcontroller.it.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Holds class-data archives for the JVMs of the newest RocketMQ release, of which a suite starts hundreds. They are in the directory
 * that {@code -Dit.classArchives} names. Without that property, the JVMs start as they do for users.
 */
@NullMarked
public final class ClassArchives {
    private static final AtomicInteger RECORDINGS = new AtomicInteger();

    /** An archive is valid only for class paths that begin with the one it was made for, and for the same options for modules. */
    enum ClassPath {
        /** A broker of 5.1 that starts after a crash unmaps its index files by hand. */
        ROCKETMQ("--add-opens=java.base/java.nio=ALL-UNNAMED"),
        /** As {@code bin/mqbroker} starts it. */
        AGENT_AND_ROCKETMQ;

        final List<String> moduleOptions = new ArrayList<>(
                List.of("--add-exports=java.base/sun.nio.ch=ALL-UNNAMED", "--enable-native-access=ALL-UNNAMED"));

        ClassPath(String... more) {
            moduleOptions.addAll(List.of(more));
        }
    }

    private final Path directory;

    private ClassArchives(Path directory) {
        this.directory = directory;
    }

    public static Optional<ClassArchives> of(String release) {
        String directory = System.getProperty("it.classArchives", "");
        return directory.isEmpty() || !release.equals(Checkout.NEWEST_RELEASE)
                ? Optional.empty()
                : Optional.of(new ClassArchives(Path.of(directory)));
    }

    /** The jars to use with the archives. */
    Path jars() {
        return directory.resolve("lib");
    }

    /** The option with which a JVM uses the archive or, during {@link #create}, lists the classes that it loads. */
    String jvmOption(ClassPath classPath) {
        return Files.exists(archive(classPath))
                ? "-XX:SharedArchiveFile=" + archive(classPath)
                : "-XX:DumpLoadedClassList=" + directory.resolve(classPath + "-" + RECORDINGS.incrementAndGet());
    }

    /** Whether the archives exist, and are newer than the agent. The JVM ignores an archive whose jars have changed. */
    public boolean isCurrent() throws IOException {
        Path archive = archive(ClassPath.AGENT_AND_ROCKETMQ);
        return Files.exists(archive)
                && Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(agentJar())) > 0;
    }

    /** Replaces the archives by ones with the classes that the processes of a training run load. */
    public void create(Runnable training) throws IOException {
        Folders.delete(directory);
        layOutJars();
        training.run();
        for (ManagedProcess dump : List.of(
                dump(ClassPath.ROCKETMQ, jars() + "/*"),
                dump(ClassPath.AGENT_AND_ROCKETMQ, agentJar() + ":" + jars() + "/*"))) {
            if (dump.awaitExit(120) != 0) {
                throw new IllegalStateException("cannot create a class-data archive:\n" + dump.tail(20));
            }
        }
    }

    /** The JVM archives no class of a signed jar, and each RocketMQ server loads Bouncy Castle's for its test certificate. */
    private void layOutJars() throws IOException {
        Files.createDirectories(jars());
        for (Path jar : list(Checkout.rocketMqJars(Checkout.NEWEST_RELEASE), "*.jar")) {
            try (FileSystem copy = FileSystems.newFileSystem(Files.copy(jar, jars().resolve(jar.getFileName())))) {
                for (Path signature : list(copy.getPath("META-INF"), "*.{SF,DSA,RSA}")) {
                    Files.delete(signature);
                }
            }
        }
    }

    private ManagedProcess dump(ClassPath classPath, String jars) throws IOException {
        Set<String> classes = new LinkedHashSet<>();
        for (Path recording : list(directory, classPath + "-*")) {
            // Newer JVMs number the classes of each list, and add those of other class loaders with their source.
            new GrowingFile(recording)
                    .lines().stream()
                            .filter(line -> !line.contains(" source: "))
                            .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        }
        List<String> command = new ArrayList<>(List.of(
                Checkout.java(),
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + Files.write(directory.resolve(classPath + ".classes"), classes),
                "-XX:SharedArchiveFile=" + archive(classPath),
                "-cp",
                jars));
        command.addAll(classPath.moduleOptions);
        return ManagedProcess.start(classPath.name(), directory, command, Map.of());
    }

    private static Path agentJar() {
        return Checkout.root().resolve("broker-agent/target/agent/mqcontroller-broker-agent.jar");
    }

    private Path archive(ClassPath classPath) {
        return directory.resolve(classPath + ".jsa");
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            files.forEach(found::add);
        }
        return found;
    }
}
