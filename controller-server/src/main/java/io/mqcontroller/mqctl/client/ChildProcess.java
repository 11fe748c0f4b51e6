package io.mqcontroller.mqctl.client;

import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the operator's command without input, and copies its output to the progress stream. */
public final class ChildProcess {
    /** A daemon that the command has started may keep the output open. */
    private static final long LAST_OUTPUT_MS = 1_000;

    private ChildProcess() {}

    /** @throws CallException unless the command exits with 0 in time */
    public static void run(List<String> command, Duration atMost, PrintStream output) throws CallException {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            Thread copier = new Thread(() -> copy(process, output), "command-output");
            copier.setDaemon(true);
            copier.start();
            if (!process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
                process.toHandle().destroy();
                throw new CallException(
                        ExitCode.FAILED,
                        "the command did not exit within " + Units.duration(atMost.toMillis())
                                + ", and was sent SIGTERM");
            }
            copier.join(LAST_OUTPUT_MS);
            if (process.exitValue() != 0) {
                throw new CallException(ExitCode.FAILED, "the command exited with " + process.exitValue());
            }
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, "the command did not start: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallException(ExitCode.FAILED, "interrupted while the command was running");
        }
    }

    private static void copy(Process process, PrintStream output) {
        try (InputStream in = process.getInputStream()) {
            in.transferTo(output);
        } catch (IOException e) {
            output.println("cannot read the command's output: " + e.getMessage());
        }
    }
}
