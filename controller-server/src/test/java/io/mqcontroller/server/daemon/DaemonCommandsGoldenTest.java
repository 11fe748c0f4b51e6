package io.mqcontroller.server.daemon;

import io.mqcontroller.mqctl.CommandFacts;
import io.mqcontroller.raft.compatibility.Constants;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks the options and exit codes of {@code mqcontroller} and {@code mqnamesrv}. */
@NullMarked
class DaemonCommandsGoldenTest {
    @Test
    void mqcontrollerStaysCompatible(@TempDir Path directory) throws IOException {
        List<String> facts = new ArrayList<>(CommandFacts.of(new CommandLine(new ControllerMain())));
        facts.add("exit code after --version = " + run("--version"));
        facts.add("exit code for an unknown option = " + run("--no-such-option"));
        facts.add("exit code for an invalid configuration = "
                + run("-c", directory.resolve("missing").toString()));
        facts.add("exit code for a failed start = " + runOnTakenPorts(directory));
        GoldenFiles.assertCompatible("mqcontroller-command", facts);
    }

    private static int runOnTakenPorts(Path directory) throws IOException {
        InetAddress local = InetAddress.getByName("127.0.0.1");
        try (ServerSocket port = new ServerSocket(0, 1, local);
                ServerSocket httpPort = new ServerSocket(0, 1, local)) {
            Path file = Files.write(
                    directory.resolve("controller.conf"),
                    List.of(
                            "controllerDLegerGroup=g",
                            "controllerDLegerPeers=n0-127.0.0.1:" + port.getLocalPort(),
                            "controllerDLegerSelfId=n0",
                            "controllerStorePath=" + directory.resolve("store"),
                            "diskReserveMegabytes=0",
                            "bindAddress=127.0.0.1",
                            "httpListenPort=" + httpPort.getLocalPort()));
            return run("-c", file.toString());
        }
    }

    private static int run(String... arguments) {
        PrintWriter ignored = new PrintWriter(Writer.nullWriter());
        return new CommandLine(new ControllerMain())
                .setOut(ignored)
                .setErr(ignored)
                .execute(arguments);
    }

    @Test
    void mqnamesrvStaysCompatible() throws ReflectiveOperationException {
        List<String> facts = new ArrayList<>();
        for (String arguments : List.of("-c FILE", "-cFILE", "--configFile FILE", "--configFile=FILE", "--conf FILE")) {
            facts.add("mqnamesrv " + arguments + " reads "
                    + NamesrvMain.configurationFile(arguments.split(" ")).orElse("nothing"));
        }
        facts.add("key that starts the controller = " + Constants.read(NamesrvMain.class, "SWITCH"));
        facts.add("exit code for a failed start = " + Constants.read(NamesrvMain.class, "FAILED"));
        facts.add(
                "exit code for an invalid configuration = " + Constants.read(NamesrvMain.class, "WRONG_CONFIGURATION"));
        GoldenFiles.assertCompatible("mqnamesrv-command", facts);
    }
}
