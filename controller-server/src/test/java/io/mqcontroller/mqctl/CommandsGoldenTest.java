package io.mqcontroller.mqctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks that scripts written for an earlier {@code mqctl} still find its commands and options. */
@NullMarked
class CommandsGoldenTest {
    @Test
    void commandsAndOptionsStayCompatible() {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        Session session = new Session(out, out, Map.of(), "/home/user", false, false);
        GoldenFiles.assertCompatible("mqctl-commands", CommandFacts.of(Mqctl.commandLine(session)));
    }
}
