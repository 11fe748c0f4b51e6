package io.mqcontroller.it.operator;

import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Runs {@code mqctl} commands: inside this JVM, or through {@code bin/mqctl} if another build is under test. */
public final class OperatorCommand {
    private static final long TIMEOUT_S = Patience.of(60).toSeconds();

    private final Path folder;
    private final String endpoints;
    private final boolean launcher;
    private final Host host;
    private final Product product;

    /**
     * @param folder the home directory, and the base of relative paths in arguments
     * @param endpoints of the controllers to ask
     */
    public OperatorCommand(Path folder, String endpoints) {
        this(folder, endpoints, !Product.underTest().folder().equals(Checkout.root()), Host.LOCAL, Product.underTest());
    }

    private OperatorCommand(Path folder, String endpoints, boolean launcher, Host host, Product product) {
        this.folder = folder.toAbsolutePath();
        this.endpoints = endpoints;
        this.launcher = launcher;
        this.host = host;
        this.product = product;
    }

    /**
     * Returns a copy that starts {@code bin/mqctl} for each command. Only a process has a working directory of its own, which matters
     * for {@code roll --exec}, default file names, the brokers of {@code upgrade check}, and relative paths inside files.
     */
    public OperatorCommand throughLauncher() {
        return new OperatorCommand(folder, endpoints, true, host, product);
    }

    /** Returns a copy that starts {@code bin/mqctl} on this host. */
    public OperatorCommand on(Host other) {
        return new OperatorCommand(folder, endpoints, true, other, product);
    }

    /** Returns a copy that starts {@code bin/mqctl} of this release. */
    public OperatorCommand of(Product release) {
        return new OperatorCommand(folder, endpoints, true, host, release);
    }

    /** What a command said, and how it ended. */
    public record Result(int exitCode, String output, String errors) {
        @Override
        public String toString() {
            return "exit code " + exitCode + "\n" + output + errors;
        }
    }

    /** Runs it to its end. */
    public Result run(String... arguments) {
        return runWithin(TIMEOUT_S, arguments);
    }

    /** Runs a long command to its end. */
    public Result runWithin(long timeoutS, String... arguments) {
        Map<String, String> environment = Map.of("HOME", folder.toString(), "MQCTL_ENDPOINTS", endpoints);
        String command = "mqctl " + String.join(" ", arguments);
        try {
            return launcher || !MqctlThread.isSupported()
                    ? MqctlProcess.run(product, host, folder, environment, timeoutS, arguments)
                    : MqctlThread.run(folder, environment, timeoutS, arguments);
        } catch (TimeoutException e) {
            throw new IllegalStateException(command + " did not end within " + timeoutS + " s", e);
        } catch (IOException | ExecutionException e) {
            throw new IllegalStateException("cannot run " + command, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(command + " was interrupted", e);
        }
    }
}
