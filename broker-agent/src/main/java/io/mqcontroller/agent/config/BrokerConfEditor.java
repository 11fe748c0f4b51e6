package io.mqcontroller.agent.config;

import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.FileText;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Sets keys in a broker's configuration file. Its other lines, its encoding, its owner and its mode stay. */
@NullMarked
public final class BrokerConfEditor {
    private static final Pattern AFTER_LINE_END = Pattern.compile("(?<=\n)|(?<=\r)(?!\n)");

    private BrokerConfEditor() {}

    /**
     * Writes the changes, and keeps the previous text as {@code FILE.bak}. Durable on return.
     *
     * @param keys as for {@link BrokerConf#read}
     * @throws IllegalArgumentException if the next start would not read exactly these values; nothing is written then
     */
    public static void set(Path file, Map<String, String> changes, Set<String> keys) throws IOException {
        byte[] edited = edit(ConfigFile.bytesOf(file), changes);
        if (edited.length > ConfigFile.MAX_BYTES) {
            throw new IllegalArgumentException(file + " would exceed 1 MiB, the limit for a configuration file");
        }
        Properties read = BrokerConf.parse(file, edited, keys, System.getProperty("user.home"))
                .properties();
        changes.forEach((key, value) -> {
            if (!value.equals(read.getProperty(key))) {
                throw new IllegalArgumentException("the next start would read another value of " + key + " from " + file
                        + "; leave out quotes and ~, or edit the file");
            }
        });
        Path backup = file.resolveSibling(file.getFileName() + ".bak");
        Files.copy(file, backup, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        FileSync.sync(backup);
        // In place, because a container often mounts this one file, which no rename can replace.
        Files.write(file, edited);
        FileSync.sync(file);
    }

    /** Replaces the first line of each key, drops its repetitions, and appends the keys that have no line. */
    static byte[] edit(byte[] bytes, Map<String, String> changes) {
        FileText file = FileText.ofLatin1(bytes);
        String text = file.text();
        String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        List<String> lines = List.of(AFTER_LINE_END.split(text));
        List<String> uncommented = ConfigFile.lines(file);
        SortedMap<String, String> unwritten = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        changes.forEach((key, value) -> unwritten.put(key, BrokerConf.chosenLine(key, value) + lineEnd));

        List<String> edited = new ArrayList<>();
        for (int from = 0, to; from < lines.size(); from = to) {
            to = from + 1;
            while (to < lines.size() && continues(uncommented.get(to - 1))) {
                to++;
            }
            String key = ConfigFile.parse(uncommented.subList(from, to)).values().keySet().stream()
                    .findFirst()
                    .orElse("");
            if (changes.keySet().stream().noneMatch(key::equalsIgnoreCase)) {
                edited.addAll(lines.subList(from, to));
            } else if (unwritten.containsKey(key)) {
                edited.add(unwritten.remove(key));
            }
        }
        String kept = String.join("", edited);
        boolean ended = kept.isEmpty() || kept.endsWith("\n") || kept.endsWith("\r");
        return file.withText(kept + (ended ? "" : lineEnd) + String.join("", unwritten.values()));
    }

    /** An odd number of backslashes joins a line to the next. */
    private static boolean continues(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }
}
