package io.mqcontroller.it.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.it.operator.OperatorCommand.Result;
import io.mqcontroller.it.process.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/** Runs the checkout's {@code mqctl} on a thread of this JVM. */
@NullMarked
public final class MqctlThread {
    private static final String ENTRY_POINT = "io.mqcontroller.mqctl.EmbeddedMqctl";

    /** An interrupt does not end a socket read; the request's own timeout does. */
    private static final long STOP_WITHIN_MS = 60_000;

    /** Shared by all calls: classes are loaded once, and a native library can belong to one loader only. */
    private static final ClassLoader LOADER = load();

    private MqctlThread() {}

    private static ClassLoader load() {
        try {
            return new MqctlClassLoader(Checkout.root().resolve("controller-server/target"));
        } catch (IOException e) {
            throw new UncheckedIOException("mqctl's jars are missing: run 'mvn -q -DskipTests package' first", e);
        }
    }

    /** False if the jars were built from an earlier release. */
    public static boolean isSupported() {
        return LOADER.getResource(ENTRY_POINT.replace('.', '/') + ".class") != null;
    }

    static Result run(Path home, Map<String, String> environment, long timeoutS, String... arguments)
            throws InterruptedException, ExecutionException, TimeoutException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        FutureTask<Integer> exitCode = new FutureTask<>(() -> (Integer) LOADER.loadClass(ENTRY_POINT)
                .getMethod("run", Path.class, Map.class, PrintStream.class, PrintStream.class, String[].class)
                .invoke(
                        null,
                        home,
                        environment,
                        new PrintStream(output, true, UTF_8),
                        new PrintStream(errors, true, UTF_8),
                        arguments));
        Thread thread = new Thread(exitCode, "mqctl");
        thread.setContextClassLoader(LOADER);
        thread.setDaemon(true);
        thread.start();
        try {
            return new Result(exitCode.get(timeoutS, TimeUnit.SECONDS), output.toString(UTF_8), errors.toString(UTF_8));
        } catch (TimeoutException e) {
            TimeoutException hung = new TimeoutException(output.toString(UTF_8) + errors.toString(UTF_8));
            hung.setStackTrace(thread.getStackTrace());
            throw hung;
        } finally {
            thread.interrupt();
            thread.join(STOP_WITHIN_MS);
        }
    }
}
