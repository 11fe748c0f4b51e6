package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.Session;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One run of {@code mqctl} in this process, for tests of other packages.
 *
 * @param text output and errors
 */
public record MqctlRun(int exitCode, String text) {
    public static MqctlRun of(Path home, Object... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int code = Mqctl.run(
                new Session(out, out, Map.of(), home.toString(), false, false),
                Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        return new MqctlRun(code, bytes.toString(StandardCharsets.UTF_8));
    }
}
