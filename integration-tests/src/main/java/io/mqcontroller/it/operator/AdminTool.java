package io.mqcontroller.it.operator;

import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The real {@code mqadmin}, a process for each command. */
public final class AdminTool {
    private final AtomicInteger runs = new AtomicInteger();
    private final String version;
    private final Path folder;
    private final String nameServer;
    private Host host = Host.LOCAL;
    private String jvmOptions = "-Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    public AdminTool(String version, Path folder, String nameServer) {
        this.version = version;
        this.folder = folder;
        this.nameServer = nameServer;
    }

    /** Runs on this host from now on. */
    public AdminTool on(Host other) {
        host = other;
        return this;
    }

    /** Signs with this key from now on, as {@code conf/tools.yml} of RocketMQ has it. */
    public AdminTool signingAs(String name, String secret) {
        Path file = folder.resolve("home-mqadmin/conf/tools.yml");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "accessKey: " + name + "\nsecretKey: " + secret + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    /** Connects with TLS from now on. */
    public AdminTool withTls() {
        jvmOptions += " -Dtls.enable=true";
        return this;
    }

    /** Connects with TLS from now on, with the certificates that this file names. */
    public AdminTool withTls(Path settings) {
        jvmOptions += " -Dtls.config.file=" + settings;
        return withTls();
    }

    /** Runs one command to its end and gives back what it printed. */
    public String run(String command, String... options) {
        String[] arguments = new String[options.length + 3];
        arguments[0] = command;
        System.arraycopy(options, 0, arguments, 1, options.length);
        arguments[options.length + 1] = "-n";
        arguments[options.length + 2] = nameServer;
        try (ManagedProcess process = ManagedProcess.start(
                "mqadmin-" + runs.incrementAndGet() + "-" + command,
                folder,
                host.command(ApacheCommand.of(
                        version,
                        folder.resolve("home-mqadmin"),
                        jvmOptions,
                        "tools.command.MQAdminStartup",
                        arguments)),
                Map.of())) {
            process.awaitExit(60);
            return String.join("\n", process.lines());
        }
    }
}
