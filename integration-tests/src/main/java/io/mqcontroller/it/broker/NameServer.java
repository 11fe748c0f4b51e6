package io.mqcontroller.it.broker;

import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Apache's name server: a process of its own, or those in the processes of controllers. */
public final class NameServer implements AutoCloseable {
    /** The heap and the collector of {@code bin/mqnamesrv}. */
    public static final String LAUNCHER_JVM = "-Xms512m -Xmx512m -XX:+UseG1GC";

    public static final String SMALL_JVM = "-Xms64m -Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    private static final int LINES_OF_A_START = 50;

    private final String address;
    private final Host host;
    private final Path folder;
    private String jvmOptions = SMALL_JVM;
    private Optional<ManagedProcess> process = Optional.empty();

    /** Those in the processes of controllers. */
    public NameServer(ControllerCluster controllers) {
        address = controllers.nameServers();
        host = Host.LOCAL;
        folder = Path.of("");
    }

    public NameServer(String version, Host host, Path folder) {
        this(version, host, folder, SMALL_JVM);
    }

    public NameServer(String version, Host host, Path folder, String jvmOptions) {
        this.jvmOptions = jvmOptions;
        int port = Ports.free();
        address = host.at(port);
        this.host = host;
        this.folder = folder;
        Folders.writeProperties(configuration(), Map.of("listenPort", Integer.toString(port)));
        restartAs(version);
    }

    /** Adds an option of its JVM, from its next start on. */
    public void addJvmOption(String option) {
        jvmOptions += " " + option;
    }

    /** Another release at the same address. */
    public void restartAs(String version) {
        close();
        process = Optional.of(ManagedProcess.start(
                "namesrv",
                folder,
                host.command(ApacheCommand.of(
                        version,
                        folder.resolve("home-namesrv"),
                        jvmOptions,
                        "namesrv.NamesrvStartup",
                        "-c",
                        configuration().toString())),
                Map.of()));
    }

    /** Restarts it with {@code bin/mqnamesrv}, as the manual runs it. */
    public void restartWithLauncher() {
        close();
        process = Optional.of(ManagedProcess.start(
                "mqnamesrv",
                folder,
                host.command(List.of(
                        Checkout.root().resolve("bin/mqnamesrv").toString(),
                        "-c",
                        configuration().toString())),
                Map.of("JAVA_OPTS", jvmOptions + " -Duser.home=" + folder.resolve("home-namesrv"))));
    }

    public ManagedProcess process() {
        return process.orElseThrow();
    }

    public boolean hasLogged(String text) {
        return process.orElseThrow().lines().stream().anyMatch(line -> line.contains(text));
    }

    /** True as soon as it answers. A broker that registers before that tries again only after half a minute. */
    public boolean isReady() {
        return process.map(started -> started.tail(LINES_OF_A_START).contains("boot success"))
                .orElse(true);
    }

    private Path configuration() {
        return folder.resolve("namesrv.conf");
    }

    /** For clients and brokers: {@code host:port}, several parted by semicolons. */
    public String address() {
        return address;
    }

    @Override
    public void close() {
        process.ifPresent(ManagedProcess::close);
    }
}
