package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.Session;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Runs {@code mqctl} inside another program. It takes only JDK types, so that the process tests can call it across class loaders. */
@NullMarked
public final class EmbeddedMqctl {
    private EmbeddedMqctl() {}

    /**
     * Runs one command, and returns its exit code. Calls may be concurrent.
     *
     * @param home the home directory, and the base of arguments that are declared as paths
     */
    public static int run(
            Path home, Map<String, String> environment, PrintStream out, PrintStream err, String... arguments) {
        return Mqctl.commandLine(new Session(out, err, environment, home.toString(), false, false), arguments)
                .registerConverter(Path.class, home::resolve)
                .setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
                .execute(arguments);
    }
}
