package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ConfigLoader.Loaded;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.wire.Version;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Runs a controller inside another program. {@link NamesrvMain} calls it through a class loader of its own, so its interface
 * has only types of the JDK.
 */
public final class EmbeddedController {
    private EmbeddedController() {}

    /**
     * Reads and checks the configuration; nothing is started yet.
     *
     * @param file the name server's configuration, with the keys of the controller in it
     * @param routed the broker names for which the name server knows a master
     * @return starts the controller; what that gives back stops it
     * @throws IllegalArgumentException with all mistakes of the file
     */
    public static Callable<AutoCloseable> prepare(String file, Supplier<Set<String>> routed) {
        Loaded loaded;
        try {
            loaded = ConfigLoader.load(Optional.of(Path.of(file)), System.getenv(), System.getProperty("user.home"));
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException(e.getMessage());
        }
        ControllerMain.chooseLogFormat(loaded);
        return () -> ControllerDaemon.start(loaded, Version.current(), EmbeddedController::die, Optional.of(routed));
    }

    /**
     * Ends the whole process after a fatal error, because what was written may be lost. The name server has no state, and its
     * service manager starts both again.
     */
    private static void die(String what, Throwable cause) {
        System.err.println("mqnamesrv: the controller cannot continue: " + what + (cause == null ? "" : ": " + cause));
        Runtime.getRuntime().halt(1);
    }
}
