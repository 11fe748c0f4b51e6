package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.FakeController;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Runs the command in this process, with one controller that answers as it is told. */
final class CtlHarness implements AutoCloseable {
    private final FakeController controller;
    private final Map<String, String> environment = new HashMap<>();
    private String output = "";
    private String errors = "";

    CtlHarness(Function<ClientFrame, ServerFrame.Builder> answers) {
        controller = new FakeController(answers);
        environment.put("MQCTL_ENDPOINTS", controller.endpoint().toString());
        environment.put("MQCTL_CONTEXTS", "nonexistent");
    }

    FakeController controller() {
        return controller;
    }

    /** A client of that controller, as the commands have one. */
    Controllers client() throws CallException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Session(nowhere, nowhere, environment, "", false, false).controllers();
    }

    /** As if its output went to a file or a pipe. */
    int run(String... arguments) {
        return run(false, false, arguments);
    }

    /** As if a person saw its output. */
    int runLive(String... arguments) {
        return run(true, true, arguments);
    }

    /** As if its output went to a pipe, while a person waits for it. */
    int runIntoPipe(String... arguments) {
        return run(false, true, arguments);
    }

    private int run(boolean terminal, boolean progress, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Session session = new Session(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                environment,
                "",
                terminal,
                progress);
        int code = Mqctl.run(session, arguments);
        output = out.toString(StandardCharsets.UTF_8);
        errors = err.toString(StandardCharsets.UTF_8);
        return code;
    }

    /** Runs a command whose arguments contain no spaces, and checks its exit code and parts of its output or errors. */
    void expect(int exitCode, String command, String... parts) {
        assertEquals(exitCode, run(command.split(" ")), () -> output + errors);
        assertPrinted(parts);
    }

    void assertPrinted(String... parts) {
        for (String part : parts) {
            assertTrue((output + errors).contains(part), () -> part + " is not in:\n" + output + errors);
        }
    }

    void setEnvironment(String name, String value) {
        environment.put(name, value);
    }

    String output() {
        return output;
    }

    String errors() {
        return errors;
    }

    @Override
    public void close() {
        controller.close();
    }
}
