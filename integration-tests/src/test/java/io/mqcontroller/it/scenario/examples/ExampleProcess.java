package io.mqcontroller.it.scenario.examples;

import io.mqcontroller.it.client.ParsedOutput;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs one example with {@code examples/run}, and reads what it prints about its orders. */
final class ExampleProcess implements AutoCloseable {
    enum Verb {
        SENT,
        FAILED,
        RECEIVED
    }

    record Entry(long wallMs, Verb verb, String order, String error) {}

    private static final Pattern ENTRY = Pattern.compile("(\\d\\S+).*? (sent|failed|received) (order-[\\w-]+)(.*)");

    private final Path home;
    private final int perSecond;
    private final ManagedProcess process;
    private final ParsedOutput<Entry> entries;

    ExampleProcess(
            String example, int perSecond, Path directory, List<String> options, Map<String, String> environment) {
        this.perSecond = perSecond;
        home = directory.resolve("home-" + example);
        List<String> command =
                new ArrayList<>(List.of(Checkout.root().resolve("examples/run").toString(), example));
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-Duser.home=" + home, "-Dorders.per-second=" + perSecond));
        command.addAll(options);
        process = ManagedProcess.start(example, directory, command, environment);
        entries = new ParsedOutput<>(process::lines, ExampleProcess::parse);
    }

    private static List<Entry> parse(List<String> lines) {
        return lines.stream()
                .map(ENTRY::matcher)
                .filter(Matcher::matches)
                .map(line -> new Entry(
                        OffsetDateTime.parse(line.group(1)).toInstant().toEpochMilli(),
                        Verb.valueOf(line.group(2).toUpperCase(Locale.ROOT)),
                        line.group(3),
                        line.group(4)))
                .toList();
    }

    ManagedProcess process() {
        return process;
    }

    int perSecond() {
        return perSecond;
    }

    List<Entry> since(long wallMs, Verb verb) {
        return entries.get().stream()
                .filter(entry -> entry.verb() == verb && entry.wallMs() >= wallMs)
                .toList();
    }

    Set<String> notReceived(List<Entry> sent) {
        Set<String> orders = new HashSet<>();
        sent.forEach(entry -> orders.add(entry.order()));
        since(0, Verb.RECEIVED).forEach(entry -> orders.remove(entry.order()));
        return orders;
    }

    long longestGapMs(long sinceWallMs, Verb verb) {
        long previousMs = sinceWallMs;
        long longestMs = 0;
        for (Entry entry : since(sinceWallMs, verb)) {
            longestMs = Math.max(longestMs, entry.wallMs() - previousMs);
            previousMs = Math.max(previousMs, entry.wallMs());
        }
        return longestMs;
    }

    /** Returns RocketMQ's own log of the settings with which each client started. Later changes would have no effect. */
    List<String> startedClients() throws IOException {
        return Files.readAllLines(home.resolve("logs/rocketmqlogs/rocketmq_client.log")).stream()
                .filter(line -> line.contains("Created a new client Instance"))
                .toList();
    }

    @Override
    public void close() {
        process.close();
    }
}
