package io.mqcontroller.it.fault;

import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/**
 * Delays all packets of one host, both ways, until it is closed. Not every kernel has netem, so they pass through two programs of VDE:
 *
 * <pre>host - cable - bridge - near tap - vde_switch - wirefilter - far tap - hub</pre>
 */
public final class DelayLine implements AutoCloseable {
    private final String cable;
    private final String hub;
    private final Path folder = Folders.temporary("delay");
    private final List<String> devices = new ArrayList<>();
    private final List<ManagedProcess> programs = new ArrayList<>();

    private DelayLine(String cable, String hub) {
        this.cable = cable;
        this.hub = hub;
    }

    /** Puts a line between a cable and its hub. Connections stay open. */
    static DelayLine insert(String cable, String hub, int delayMs, int jitterMs) {
        DelayLine line = new DelayLine(cable, hub);
        try {
            line.connect(delayMs + "+" + jitterMs);
            return line;
        } catch (RuntimeException | AssertionError e) {
            line.close();
            throw e;
        }
    }

    private void connect(String delay) {
        String bridge = cable + "-via";
        NetworkCommand.run("ip", "link", "add", bridge, "up", "type", "bridge");
        devices.add(bridge);
        String near = addTap(cable + "-near", bridge);
        String far = addTap(cable + "-far", hub);
        Path sockets = folder.resolve("switch");
        start(
                () -> forwards(near) && Files.exists(sockets.resolve("ctl")),
                "vde_switch",
                "--hub",
                "--tap",
                near,
                "--sock",
                sockets.toString());
        start(() -> forwards(far), "wirefilter", "-v", sockets + ":tap://" + far, "-d", delay);
        NetworkCommand.run("ip", "link", "set", cable, "master", bridge);
    }

    private String addTap(String name, String bridge) {
        NetworkCommand.run("ip", "tuntap", "add", name, "mode", "tap");
        devices.add(name);
        NetworkCommand.run("ip", "link", "set", name, "master", bridge, "up");
        return name;
    }

    private void start(Callable<Boolean> isReady, String... command) {
        ManagedProcess program = ManagedProcess.start(command[0], folder, List.of(command), Map.of());
        programs.add(program);
        Awaitility.await(program.name() + " is connected")
                .atMost(Patience.of(30))
                .until(() -> !program.isRunning() || isReady.call());
        if (!program.isRunning()) {
            throw new AssertionError(program.name() + " has ended: " + program.tail(5));
        }
    }

    private static boolean forwards(String tap) {
        return NetworkCommand.run("bridge", "link", "show", "dev", tap).contains("state forwarding");
    }

    /** Plugs the cable into the hub again. Packets that are on their way are lost. */
    @Override
    public void close() {
        NetworkCommand.run("ip", "link", "set", cable, "master", hub);
        programs.forEach(ManagedProcess::close);
        devices.forEach(device -> NetworkCommand.run("ip", "link", "del", device));
        Folders.delete(folder);
    }
}
