package io.mqcontroller.agent.runtime;

import io.mqcontroller.shared.config.Secrets;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a program of the machine, and ends it when it takes too long. No shell reads its arguments. */
public final class OutsideCommand {
    private static final long LIMIT_MS = 30_000;
    /** Where the JVM looks for programs without a {@code PATH}. */
    private static final String DEFAULT_PATH = ":/bin:/usr/bin";

    private OutsideCommand() {}

    /**
     * Whether {@link #run} would find a program by this name.
     *
     * @param path the value of {@code PATH}; null if it is not set
     */
    static boolean isInstalled(String program, String path) {
        return Stream.of((path == null ? DEFAULT_PATH : path).split(File.pathSeparator, -1))
                .map(directory -> new File(directory.isEmpty() ? "." : directory, program))
                .anyMatch(file -> file.isFile() && file.canExecute());
    }

    /**
     * Runs it. What it prints goes where this process prints.
     *
     * @param name as an operator knows it
     * @param complaints is told when it has not succeeded
     * @return whether it has
     */
    public static boolean run(String name, List<String> command, Consumer<String> complaints) {
        // The arguments of an operator's program may hold a token.
        String shown = Secrets.isSecret(name, String.join(" ", command)) ? command.getFirst() : command.toString();
        try {
            Process process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(LIMIT_MS, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                complaints.accept(name + " was killed after " + LIMIT_MS + " ms: " + shown);
            } else if (process.exitValue() != 0) {
                complaints.accept(name + " exited with code " + process.exitValue() + ": " + shown);
            } else {
                return true;
            }
        } catch (IOException e) {
            complaints.accept(name + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
