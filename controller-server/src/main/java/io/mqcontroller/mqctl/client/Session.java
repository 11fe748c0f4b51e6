package io.mqcontroller.mqctl.client;

import io.mqcontroller.mqctl.report.Format;
import io.mqcontroller.mqctl.report.Renderer;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.TerminalSize;
import io.mqcontroller.wire.Version;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.client.Login;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/**
 * Options and connections that all commands share: addresses of controllers, time limit, output format. The options may
 * stand before and after the command.
 */
public final class Session {
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;
    private final String userHome;
    private final boolean terminal;
    private final boolean progress;
    private final OnInterrupt onInterrupt;

    @Option(
            names = "--endpoints",
            paramLabel = "HOST:PORT,...",
            scope = ScopeType.INHERIT,
            description = "The controllers to connect to; one is enough to discover the others. Default:"
                    + " $$MQCTL_ENDPOINTS, then the context.")
    private String endpoints = "";

    @Option(
            names = "--context",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description =
                    "The context to use; see \"mqctl context\". Default: $$MQCTL_CONTEXT, then the current context.")
    private String context = "";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            scope = ScopeType.INHERIT,
            description = "The timeout of each request, for example 500ms, 5s or 1m. Default: 5s.")
    private Duration timeout = Duration.ofSeconds(5);

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "The output format: ${COMPLETION-CANDIDATES}. json and yaml have stable fields; plain is"
                    + " tab-separated, for scripts. Default: table.")
    private Format format = Format.table;

    @Option(
            names = "--headers",
            scope = ScopeType.INHERIT,
            description = "With -o plain, print the column names in the first line.")
    private boolean headers;

    @Mixin
    private LoginOptions login = new LoginOptions();

    /**
     * @param environment of the process
     * @param terminal whether a person sees what is written to {@code out}
     * @param progress whether a person sees what is written to {@code err}
     */
    public Session(
            PrintStream out,
            PrintStream err,
            Map<String, String> environment,
            String userHome,
            boolean terminal,
            boolean progress) {
        this.out = out;
        this.err = err;
        this.environment = Map.copyOf(environment);
        this.userHome = userHome;
        this.terminal = terminal;
        this.progress = progress;
        onInterrupt = new OnInterrupt(err);
    }

    /** Reads 500ms, 5s, 1m, 1h, 3d. */
    public static final class TimeConverter implements ITypeConverter<Duration> {
        private static final Pattern TIME = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d|)");

        @Override
        public Duration convert(String text) {
            Matcher parts = TIME.matcher(text);
            if (!parts.matches() || Long.parseLong(parts.group(1)) == 0) {
                throw new TypeConversionException(
                        "invalid duration \"" + text + "\"; expected a value above 0, such as 500ms, 5s, 1m, 1h or 3d");
            }
            long number = Long.parseLong(parts.group(1));
            return switch (parts.group(2)) {
                case "ms" -> Duration.ofMillis(number);
                case "m" -> Duration.ofMinutes(number);
                case "h" -> Duration.ofHours(number);
                case "d" -> Duration.ofDays(number);
                default -> Duration.ofSeconds(number);
            };
        }
    }

    /** @throws CallException if nobody said where they are */
    public Controllers controllers() throws CallException {
        return new Controllers(namedEndpoints(), timeout.toMillis(), Version.current(), login());
    }

    /** For a question whose answer takes this time by itself. */
    public Controllers controllers(Duration answerTakes) throws CallException {
        return new Controllers(namedEndpoints(), timeout.plus(answerTakes).toMillis(), Version.current(), login());
    }

    public Login login() throws CallException {
        // A context's credentials are not shown to controllers that are named otherwise, unless --context asks for it.
        boolean applies = !context.isEmpty() || endpointsWithoutContext().isEmpty();
        Map<String, String> kept = Map.of();
        if (applies) {
            Contexts contexts = contexts();
            kept = contexts.loginOf(chosenAmong(contexts));
        }
        return login.login(kept, environment, userHome);
    }

    /** How long to wait for an answer. */
    public int timeoutMs() {
        return (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
    }

    private List<Endpoint> namedEndpoints() throws CallException {
        String text = endpointsText();
        List<Endpoint> named = Endpoint.parseAll(text);
        if (named.isEmpty()) {
            throw new CallException(
                    ExitCode.USAGE,
                    "no controller address is set; give --endpoints HOST:PORT,..., set MQCTL_ENDPOINTS, or create a"
                            + " context with \"mqctl context add NAME --endpoints HOST:PORT,...\"");
        }
        return named;
    }

    private String endpointsText() throws CallException {
        String named = endpointsWithoutContext();
        if (!named.isEmpty()) {
            return named;
        }
        Contexts contexts = contexts();
        String chosen = chosenAmong(contexts);
        return chosen.isEmpty() ? "" : contexts.endpointsOf(chosen);
    }

    private String endpointsWithoutContext() throws CallException {
        return firstOf(
                firstOf(endpoints, login.endpoints(environment, userHome)),
                context.isEmpty() ? environment.getOrDefault("MQCTL_ENDPOINTS", "") : "");
    }

    private String chosenAmong(Contexts contexts) {
        return firstOf(
                firstOf(context, environment.getOrDefault("MQCTL_CONTEXT", "")),
                contexts.current().orElse(""));
    }

    private static String firstOf(String preferred, String otherwise) {
        return preferred.isEmpty() ? otherwise : preferred;
    }

    /** What was given with {@code --endpoints}, if anything. */
    public String endpointsOption() {
        return endpoints;
    }

    /** What was given with the options of TLS and credentials. */
    public SortedMap<String, String> loginOptions() {
        return login.toKeep();
    }

    public Contexts contexts() throws CallException {
        return Contexts.read(contextsFile());
    }

    public Path contextsFile() {
        return Contexts.fileFor(environment, userHome);
    }

    /** Whether a person sees what is written, and it can be written over. */
    public boolean isLive() {
        return terminal && format == Format.table;
    }

    /** Whether the output is made for reading, and may change. */
    public boolean isForPeople() {
        return format == Format.table;
    }

    /** Whether only the rows of tables are written. */
    public boolean isForScripts() {
        return format == Format.plain;
    }

    public Map<String, String> environment() {
        return environment;
    }

    public String userHome() {
        return userHome;
    }

    public void print(Report report) {
        renderer(isLive() ? terminalSize().columns() : Integer.MAX_VALUE)
                .write(report, new BufferedWriter(new OutputStreamWriter(out, out.charset())));
    }

    /** The report as it would be printed. */
    public String rendered(Report report, int width) {
        return renderer(width).render(report);
    }

    private Renderer renderer(int width) {
        boolean coloured = terminal && environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Renderer(format, coloured, width, headers);
    }

    /** Of the terminal on which a person sees the output. */
    public TerminalSize terminalSize() {
        return TerminalSize.of(environment);
    }

    /** Tells a program that reads JSON or YAML why there is nothing else to read; people and logs read it on stderr. */
    public void printError(String message, int exitCode) {
        if (format == Format.json || format == Format.yaml) {
            print(new Report("Error").field("message", message).field("exitCode", exitCode));
        }
    }

    /** For output that is too large for a report. */
    public PrintStream out() {
        return out;
    }

    /** Where mistakes and progress go. */
    public PrintStream err() {
        return err;
    }

    /** Sleeps; false if the command is to end. */
    public boolean pause(long ms) {
        try {
            TimeUnit.MILLISECONDS.sleep(ms);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public Waiting waiting() {
        return new Waiting(err, progress, onInterrupt);
    }

    public OnInterrupt onInterrupt() {
        return onInterrupt;
    }

    /** Whether nobody reads it any more, as behind {@code head}. */
    public boolean isOutputGone() {
        return out.checkError();
    }

    /** Something that is no part of a report, as it is. */
    public void printRaw(String text) {
        out.print(text);
        out.flush();
    }
}
