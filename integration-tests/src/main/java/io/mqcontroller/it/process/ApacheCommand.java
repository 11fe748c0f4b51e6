package io.mqcontroller.it.process;

import io.mqcontroller.it.process.ClassArchives.ClassPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Command lines of Apache's programs. */
public final class ApacheCommand {
    private ApacheCommand() {}

    /**
     * A program of one release with a home of its own, where its logs go.
     *
     * @param mainClass below {@code org.apache.rocketmq}
     */
    public static List<String> of(String version, Path home, String jvmOptions, String mainClass, String... arguments) {
        if (version.startsWith("4.")) {
            layOutLogging(home);
        }
        return command(version, home, jvmOptions, "", "org.apache.rocketmq." + mainClass, arguments);
    }

    /** The client driver with one release of Apache's client, as a program of Apache's that is started by {@link #of}. */
    public static List<String> driver(String version, Path home, String jvmOptions, String... arguments) {
        return command(
                version,
                home,
                // The client's POM has no BoringSSL, unlike the servers' libraries that the driver runs with.
                "-Dio.netty.handler.ssl.noOpenSsl=true " + jvmOptions,
                ":" + Checkout.clientDriver(),
                "io.mqcontroller.it.driver.ClientDriver",
                arguments);
    }

    private static List<String> command(
            String version, Path home, String jvmOptions, String moreClassPath, String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Checkout.java()));
        command.addAll(List.of(jvmOptions.split(" ")));
        // Verifying RocketMQ's released classes slows each of hundreds of starts. Our launchers keep the verification.
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        command.addAll(ClassPath.ROCKETMQ.moduleOptions);
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.addAll(options(home));
        command.add("-Drocketmq.home.dir=" + home);
        command.add("-Drmq.logback.configurationFile=" + logging(home.resolve("logback.xml"), home));
        classArchiveOption(version).ifPresent(command::add);
        command.addAll(List.of("-cp", jars(version) + "/*" + moreClassPath, mainClass));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Options of the JVM with which a program writes to its home only, and starts in half the time. */
    private static List<String> options(Path home) {
        return List.of(
                "-Duser.home=" + home,
                // RocksDB unpacks 15 MB into the temporary folder, which stay behind when the process is killed.
                "-Djava.io.tmpdir=" + home,
                // All servers make two certificates when they start; with keys of 2,048 bits that takes longer than
                // everything else.
                "-Dio.netty.handler.ssl.util.selfSignedKeyStrength=1024");
    }

    /**
     * The environment in which an operator starts {@code bin/mqbroker}: an installation with its files for logging, a heap, and none
     * of the options that the broker needs of any JVM. Those are the launcher's business.
     */
    public static Map<String, String> launcherEnvironment(String version, Path home, String heap) {
        List<String> options = new ArrayList<>(List.of(heap));
        options.addAll(options(home));
        Optional<ClassArchives> archives = ClassArchives.of(version);
        // The launcher puts conf on the class path, and the JVM uses no archive if that directory exists.
        if (archives.isPresent() && !Files.exists(home.resolve("conf"))) {
            options.add(archives.get().jvmOption(ClassPath.AGENT_AND_ROCKETMQ));
            options.add("-Drmq.logback.configurationFile=" + logging(home.resolve("logback.xml"), home));
        } else {
            logging(home.resolve("conf/rmq.broker.logback.xml"), home);
            // RocketMQ prefers the proxy's file when none is named.
            logging(home.resolve("conf/rmq.proxy.logback.xml"), home.resolve("proxy"));
        }
        linkJars(home.resolve("lib"), version);
        return Map.of(
                "ROCKETMQ_HOME", home.toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "JAVA_OPTS", String.join(" ", options));
    }

    /** The option that speeds up a JVM whose class path begins with {@link #jars}. */
    public static Optional<String> classArchiveOption(String version) {
        return ClassArchives.of(version).map(archives -> archives.jvmOption(ClassPath.ROCKETMQ));
    }

    /** The directory with the jars of a release. */
    public static Path jars(String version) {
        return ClassArchives.of(version).map(ClassArchives::jars).orElseGet(() -> Checkout.rocketMqJars(version));
    }

    private static void linkJars(Path lib, String version) {
        try {
            Files.deleteIfExists(lib); // The broker may have had another release.
            Files.createSymbolicLink(lib, jars(version));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file the program logs to. */
    public static Path log(Path home) {
        return home.resolve("rocketmq.log");
    }

    /** One file for everything, in place of Apache's twenty appenders, which cost a second at each start. */
    private static Path logging(Path file, Path home) {
        return write(file, home, "org.apache.rocketmq.logging.ch.qos.logback.");
    }

    /** Programs of version 4 look for these files and end without them. */
    private static void layOutLogging(Path home) {
        for (String program : List.of("broker", "namesrv")) {
            write(home.resolve("conf/logback_" + program + ".xml"), home, "ch.qos.logback.");
        }
    }

    private static Path write(Path file, Path home, String prefix) {
        String configuration = """
                <configuration>
                  <appender name="file" class="%score.FileAppender">
                    <file>%s</file>
                    <encoder class="%sclassic.encoder.PatternLayoutEncoder">
                      <pattern>%%d{HH:mm:ss.SSS} %%-5level %%thread - %%msg%%n</pattern>
                    </encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="file"/></root>
                </configuration>
                """.formatted(prefix, log(home), prefix);
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, configuration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
