package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.LiveConfig;
import io.mqcontroller.server.metrics.Metrics;
import io.mqcontroller.server.metrics.RaftMetrics;
import io.mqcontroller.shared.log.ProcessReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects texts for finding a fault in one controller: configuration, threads, metrics and log. Each is made on request, and
 * bounded.
 */
final class Diagnostics {
    private final String version;
    private final Path store;
    private final Metrics metrics;
    private final LiveConfig live;
    private final RecentLog log;

    Diagnostics(String version, Path store, Metrics metrics, LiveConfig live, RecentLog log) {
        this.version = version;
        this.store = store;
        this.metrics = metrics;
        this.live = live;
        this.log = log;
    }

    /** The texts by file name. May block on the disk. */
    SortedMap<String, String> texts() {
        SortedMap<String, String> texts = new TreeMap<>();
        texts.put("versions.txt", "mqcontroller " + version + "\n" + ProcessReport.platform());
        texts.put("config.txt", live.explained());
        texts.put("metrics.txt", metrics.text());
        texts.put("threads.txt", threads());
        texts.put("store.txt", files());
        texts.put("log.txt", log.text());
        return texts;
    }

    OptionalLong fsyncP99Ms() {
        return metrics.p99Ms(RaftMetrics.FSYNC);
    }

    private static String threads() {
        StringBuilder text = new StringBuilder();
        ProcessReport.writeThreads(text::append);
        return text.toString();
    }

    private String files() {
        try (Stream<Path> all = Files.walk(store)) {
            return all.filter(Files::isRegularFile)
                    .sorted()
                    .map(file -> file.toFile().length() + " " + store.relativize(file) + "\n")
                    .collect(Collectors.joining());
        } catch (IOException | UncheckedIOException e) {
            return "the store cannot be listed: " + e + "\n";
        }
    }
}
