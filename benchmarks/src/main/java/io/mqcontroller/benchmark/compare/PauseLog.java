package io.mqcontroller.benchmark.compare;

import io.mqcontroller.benchmark.compare.EventRounds.Turn;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.GrowingFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Merges what a cluster's servers logged during a pause. They share one clock, and the logs are read afterwards, so the pause is not
 * disturbed.
 *
 * @param directory where each pause's lines are kept
 */
record PauseLog(Column column, ReplicaGroup group, Optional<Path> directory) {
    /** Our controllers and companions log a date and UTC, and the others only the local time. */
    private static final Pattern TIME = Pattern.compile("(?:[-\\d]{10}[T ])?(\\d\\d:\\d\\d:\\d\\d\\.\\d{3})\\d*(Z?) ");

    /** What a broker logs every second. */
    private static final Pattern NOISE = Pattern.compile("\\[WATERMARK]|Code Distribution: ");

    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    /** Threads do not write their lines in the order of their times. */
    private static final long DISORDER_MS = 10_000;

    /** What follows a pause often explains it. */
    private static final long AFTERMATH_MS = 200;

    record Line(long atMs, String source, String text) {}

    /** Leaves out the controller on a lost machine, which decides nothing. */
    List<Line> read(Turn turn, Broker former, long eventMs, long endMs) throws IOException {
        List<Line> lines = new ArrayList<>();
        long untilMs = endMs + AFTERMATH_MS;
        for (Broker broker : group.brokers()) {
            String name = broker.process().name();
            lines.addAll(between(name, broker.logLines(), eventMs, untilMs));
            GrowingFile companion = new GrowingFile(broker.home().resolve("logs/rocketmqlogs/companion.log"));
            lines.addAll(between(name + " companion", companion.lines(), eventMs, untilMs));
        }
        for (ControllerNode node :
                group.controllers().map(ControllerCluster::nodes).orElse(List.of())) {
            if (!turn.event().losesMachine() || !node.host().equals(former.host())) {
                lines.addAll(between(node.id(), linesOf(node), eventMs, untilMs));
            }
        }
        lines.add(new Line(endMs, "producer", "the pause ends"));
        lines.sort(Comparator.comparingLong(Line::atMs));
        if (directory.isPresent()) {
            String name = column + "-" + turn.event() + "-" + (turn.round() + 1) + ".txt";
            Files.write(
                    Files.createDirectories(directory.get()).resolve(name),
                    lines.stream()
                            .map(line -> "%5d %-8s %s".formatted(line.atMs - eventMs, line.source, line.text))
                            .toList());
        }
        return lines;
    }

    private List<String> linesOf(ControllerNode node) {
        return column.system() == ComparedSystem.APACHE
                ? new GrowingFile(ApacheCommand.log(node.storePath().resolveSibling("home-" + node.id()))).lines()
                : node.process().lines();
    }

    /** Skips lines without a time, such as those of a stack trace. */
    static List<Line> between(String source, List<String> log, long fromMs, long untilMs) {
        List<Line> lines = new ArrayList<>();
        for (String text : log.reversed()) {
            Matcher time = TIME.matcher(text);
            if (time.lookingAt()) {
                ZoneId zone = time.group(2).isEmpty() ? ZoneId.systemDefault() : ZoneOffset.UTC;
                long atMs = nearest(LocalTime.parse(time.group(1)), zone, fromMs);
                if (atMs < fromMs - DISORDER_MS) {
                    break;
                }
                if (atMs >= fromMs && atMs <= untilMs && !NOISE.matcher(text).find()) {
                    lines.add(new Line(atMs, source, text.substring(time.end())));
                }
            }
        }
        return lines.reversed();
    }

    /** A pause can span midnight. */
    private static long nearest(LocalTime time, ZoneId zone, long nearMs) {
        long laterMs = Duration.between(LocalTime.ofInstant(Instant.ofEpochMilli(nearMs), zone), time)
                .toMillis();
        return nearMs + Math.floorMod(laterMs + DAY_MS / 2, DAY_MS) - DAY_MS / 2;
    }
}
