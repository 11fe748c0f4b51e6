package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.Session;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Runs {@code mqctl} for tests of other packages. */
public final class InProcessMqctl {
    private InProcessMqctl() {}

    /** The exit code, with the output and the errors. */
    public record Result(int exitCode, String text) {}

    public static Result run(String... arguments) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        int exitCode =
                Mqctl.run(new Session(out, out, Map.of("MQCTL_CONTEXTS", "nonexistent"), "", false, false), arguments);
        return new Result(exitCode, text.toString(StandardCharsets.UTF_8));
    }
}
