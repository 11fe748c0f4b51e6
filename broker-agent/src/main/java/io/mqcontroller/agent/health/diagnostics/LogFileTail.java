package io.mqcontroller.agent.health.diagnostics;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the end of a log file. Unlike a copy in memory, the file also tells what the previous process has logged before it exited. */
final class LogFileTail {
    private static final int MAX_READ_BYTES = 4 << 20;

    /** Any other line, such as one of a stack trace, belongs to the entry before it. */
    private static final Pattern ENTRY = Pattern.compile("\\[?(\\d{4}-\\d\\d-\\d\\d[ T])?\\d\\d:\\d\\d:\\d\\d");

    /** RocketMQ's other entries are routine, and among them are those with its configuration. */
    private static final Pattern OF_INTEREST =
            Pattern.compile("\\S+( +\\S+){0,2}? +\\[?(WARN\\b|ERROR\\b|mqagent-)|.* - agent: ");

    private LogFileTail() {}

    /** Returns only whole lines, because a secret cannot be recognized by its second half. */
    static String read(Path log) throws IOException {
        if (!Files.exists(log)) {
            throw new IOException(log + " does not exist");
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            byte[] bytes = new byte[(int) Math.min(length, MAX_READ_BYTES)];
            file.seek(length - bytes.length);
            file.readFully(bytes);
            String text = new String(bytes, StandardCharsets.UTF_8);
            return text.substring(bytes.length < length ? text.indexOf('\n') + 1 : 0, text.lastIndexOf('\n') + 1);
        }
    }

    static boolean beginsEntry(String line) {
        return ENTRY.matcher(line).lookingAt();
    }

    /** Selects the agent's entries, and RocketMQ's warnings and errors. */
    static String selectEntries(String log) throws IOException {
        if (!log.isEmpty() && log.lines().noneMatch(LogFileTail::beginsEntry)) {
            throw new IOException("the lines of the log do not begin with a time, so their entries cannot be selected");
        }
        StringBuilder selected = new StringBuilder();
        boolean wanted = false;
        for (String line : log.lines().toList()) {
            if (beginsEntry(line)) {
                wanted = OF_INTEREST.matcher(line).lookingAt();
            }
            if (wanted) {
                selected.append(line).append('\n');
            }
        }
        return selected.toString();
    }
}
