package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ConfigLoader.Loaded;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.raft.core.LogDamagedException;
import io.mqcontroller.server.console.PasswordHash;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.wire.Version;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code mqcontroller}: runs one controller until SIGTERM or SIGINT. Exit codes: 0 stopped as asked, 1 could not start or
 * could not go on, 2 wrong usage or configuration.
 */
@Command(
        name = "mqcontroller",
        versionProvider = Version.class,
        sortOptions = false,
        description = "Runs one controller for RocketMQ broker groups in the foreground, until SIGTERM.",
        footer = {
            "",
            "Each key can also be set by an environment variable: MQCONTROLLER_ followed by the key, in any letter case.",
            "Exit codes: 0 stopped gracefully, 1 failed to start or to continue, 2 invalid usage or configuration."
        })
public final class ControllerMain implements Callable<Integer> {
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int WRONG_CONFIGURATION = 2;
    private static final long STOP_TIMEOUT_MS = 4_500;
    private static final int LEAST_PASSWORD_CHARS = 12;

    @Option(
            names = {"-c", "--config", "--configFile"},
            paramLabel = "FILE",
            description = "Configuration file, in the properties format of RocketMQ's controller.")
    private Path file;

    @Option(
            names = {"-p", "--print-config", "--printConfigItem"},
            description = "Print the effective configuration with the source of each value, and exit.")
    private boolean printConfig;

    @Option(
            names = {"-n", "--namesrvAddr"},
            paramLabel = "ADDR",
            description = "Ignored, as in RocketMQ's controller: a controller uses no name server.")
    @SuppressWarnings("unused") // picocli's
    private String nameServers;

    @Option(
            names = "--hash-password",
            description = "Read a password, print the line for consolePasswordFile, and exit.")
    private boolean hashPassword;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help and exit.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print the version and exit.")
    @SuppressWarnings("unused") // picocli's
    private boolean version;

    public static void main(String[] args) {
        int code = new CommandLine(new ControllerMain()).execute(args);
        if (code != OK) {
            System.exit(code);
        }
    }

    @Override
    public Integer call() {
        if (hashPassword) {
            return printHash();
        }
        Loaded loaded;
        try {
            loaded = ConfigLoader.load(Optional.ofNullable(file), System.getenv(), System.getProperty("user.home"));
        } catch (InvalidConfigException e) {
            System.err.println("mqcontroller: " + e.getMessage());
            return WRONG_CONFIGURATION;
        }
        if (printConfig) {
            System.out.print(loaded.live().explained());
            return OK;
        }
        chooseLogFormat(loaded);
        if (file != null) {
            Secrets.protect(file, ControllerStore.PRIVATE_FILES);
        }
        return run(loaded);
    }

    /** Sets the log format. Must run before the first logger is made, because Logback reads it once. */
    static void chooseLogFormat(Loaded loaded) {
        if (loaded.config().get(Settings.LOG_FORMAT).equals("json")) {
            System.setProperty("logback.configurationFile", "logback-json.xml");
        }
    }

    /**
     * Reads the password from the terminal without showing it, or else the first line of the input: Java has no terminal
     * unless the output is one, too.
     */
    @SuppressWarnings("SystemConsoleNull") // Since Java 25, there is again no console without a terminal.
    private static int printHash() {
        Console terminal = System.console();
        char[] password = terminal == null ? firstLine() : terminal.readPassword("Password: ");
        if (password == null || password.length < LEAST_PASSWORD_CHARS) {
            System.err.println("mqcontroller: the password must have at least " + LEAST_PASSWORD_CHARS + " characters");
            return WRONG_CONFIGURATION;
        }
        System.out.println(PasswordHash.of(password));
        return OK;
    }

    private static char[] firstLine() {
        Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
        return input.hasNextLine() ? input.nextLine().toCharArray() : new char[0];
    }

    private static int run(Loaded loaded) {
        ControllerDaemon daemon;
        try {
            daemon = ControllerDaemon.start(loaded, Version.current(), ControllerMain::die);
        } catch (IOException | LogDamagedException e) {
            System.err.println("mqcontroller: cannot start: " + e.getMessage());
            return FAILED;
        }
        CountDownLatch never = new CountDownLatch(1);
        SystemdNotifier serviceManager = SystemdNotifier.ofThisProcess();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stopAndExit(daemon, serviceManager), "stop"));
        serviceManager.ready();
        try {
            never.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return OK;
    }

    /**
     * Stops the controller and exits with 0. After a signal the JVM itself would exit with 143 or 130, which service managers
     * take for a failure.
     */
    private static void stopAndExit(ControllerDaemon daemon, SystemdNotifier serviceManager) {
        Thread watchdog = new Thread(ControllerMain::dieAfterStopTimeout, "stop-watchdog");
        watchdog.setDaemon(true);
        watchdog.start();
        serviceManager.stopping();
        daemon.close();
        Runtime.getRuntime().halt(OK);
    }

    private static void dieAfterStopTimeout() {
        try {
            TimeUnit.MILLISECONDS.sleep(STOP_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        die("a component did not stop within " + STOP_TIMEOUT_MS + " ms", null);
    }

    /**
     * Ends the process at once after a fatal error. What was written may be lost, so nothing more may be answered, and no
     * hand-over be tried. The other controllers elect a leader when they miss this one.
     */
    private static void die(String what, Throwable cause) {
        System.err.println("mqcontroller: cannot continue: " + what + (cause == null ? "" : ": " + cause));
        Runtime.getRuntime().halt(FAILED);
    }
}
