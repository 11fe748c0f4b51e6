package io.mqcontroller.shared.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Keys and values of a configuration file. Blanks, quotes around a value and remarks are left out, whatever kind of them
 * an editor or a web page has put there.
 *
 * @param values by key; the last one counts if a key is repeated
 * @param repeated a line for each key that has two values; without them if they may be secrets
 */
public record ConfigFile(SortedMap<String, String> values, List<String> repeated) {
    /** The size limit of a configuration file. One with all of RocketMQ's keys has about 20 KiB. */
    public static final int MAX_BYTES = 1 << 20;

    /** A semicolon, or what people type in its place. No address has any of these. */
    private static final Pattern ADDRESS_SEPARATORS = Pattern.compile("[;,；，、\\s]+");

    private static final String QUOTES = "\"\"''“”‘’";

    public ConfigFile {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        repeated = List.copyOf(repeated);
    }

    /**
     * Reads the file.
     *
     * @throws IOException if it can't be read
     * @throws IllegalArgumentException that says what is wrong with its text, and what would be right
     */
    public static ConfigFile read(Path file) throws IOException {
        return parse(bytesOf(file));
    }

    /**
     * Reads the bytes of any file with settings. Also safe for a device or a pipe, which tell no size.
     *
     * @throws IllegalArgumentException if there are more than {@link #MAX_BYTES}
     */
    public static byte[] bytesOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(
                        "is larger than 1 MiB, the limit for a configuration file; check that the path names the right file");
            }
            return bytes;
        }
    }

    /** Reads the bytes of a file, as {@link #read} does. */
    public static ConfigFile parse(byte[] bytes) {
        List<String> lines = lines(FileText.of(bytes));
        for (int i = 0; i < lines.size(); i++) {
            if (!FileText.isValid(lines.get(i))) {
                throw new IllegalArgumentException(
                        "line " + (i + 1) + " has letters that are not UTF-8; save the file as UTF-8");
            }
        }
        return parse(lines);
    }

    public static ConfigFile parse(List<String> lines) {
        SortedMap<String, String> values = new TreeMap<>();
        List<String> repeated = new ArrayList<>();
        try {
            new Properties() {
                private static final long serialVersionUID = 1L;

                @Override
                public synchronized Object put(Object key, Object value) {
                    add((String) key, (String) value, values, repeated);
                    return null;
                }
            }.load(new StringReader(String.join("\n", lines)));
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
        return new ConfigFile(values, repeated);
    }

    /** Parts a value that is a list of addresses, or of members with their addresses. */
    public static List<String> addresses(String value) {
        return ADDRESS_SEPARATORS
                .splitAsStream(value)
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** Fills in the user's home folder where a path names it as shells and Java do. */
    public static String withHome(String text, String home) {
        String filledIn = text.replace("${user.home}", home).replace("${HOME}", home);
        boolean ofUser = filledIn.equals("~") || filledIn.startsWith("~/") || filledIn.startsWith("$HOME/");
        return ofUser ? home + filledIn.substring(filledIn.startsWith("~") ? 1 : "$HOME".length()) : filledIn;
    }

    /**
     * The lines of the text without their comments.
     *
     * @throws IllegalArgumentException if a comment does not end
     */
    public static List<String> lines(FileText file) {
        List<String> lines = new ArrayList<>();
        int openedAt = 0;
        for (String line : file.text().replace("\uFEFF", "").split("\r\n|\r|\n", -1)) {
            String rest = line.strip();
            if (openedAt == 0 && rest.startsWith("<!--")) {
                openedAt = lines.size() + 1;
                rest = rest.substring(4);
            }
            if (openedAt > 0) {
                int end = rest.indexOf("-->");
                rest = end < 0 ? "" : rest.substring(end + 3).strip();
                openedAt = end < 0 ? openedAt : 0;
                lines.add(rest);
            } else {
                lines.add(rest.startsWith("#") || rest.startsWith("!") ? "" : withoutLastRemark(line));
            }
        }
        if (openedAt > 0) {
            throw new IllegalArgumentException(
                    "line " + openedAt + " begins a comment with <!-- that does not end; close it with -->");
        }
        return lines;
    }

    /** A value has no blank before a #: what follows is a remark, as {@code mqcontroller -p} writes it. */
    private static String withoutLastRemark(String line) {
        for (int i = 1; i < line.length(); i++) {
            if (line.charAt(i) == '#' && Character.isWhitespace(line.charAt(i - 1))) {
                return line.substring(0, i).stripTrailing();
            }
        }
        return line;
    }

    private static void add(String key, String value, SortedMap<String, String> values, List<String> repeated) {
        int wideEquals = value.isEmpty() ? key.indexOf('＝') : -1;
        String name = trim(wideEquals < 0 ? key : key.substring(0, wideEquals));
        String text = unquoted(trim(wideEquals < 0 ? value : key.substring(wideEquals + 1)));
        if (name.isEmpty()) {
            return;
        }
        String before = values.put(name, text);
        if (before != null && !before.equals(text)) {
            String both = "as " + before + " and as " + text;
            boolean secret = !Secrets.shownValue(name, both).equals(both);
            repeated.add(Secrets.shownKey(name, both) + " is given twice, " + (secret ? "with different values" : both)
                    + ": keep one");
        }
    }

    /** Unlike {@link String#strip} it knows the blanks that text has from web pages and from Chinese keyboards. */
    private static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isBlank(char letter) {
        return Character.isWhitespace(letter)
                || Character.isSpaceChar(letter)
                || Character.getType(letter) == Character.FORMAT;
    }

    private static String unquoted(String text) {
        for (int i = 0; i < QUOTES.length(); i += 2) {
            if (text.length() > 1
                    && text.charAt(0) == QUOTES.charAt(i)
                    && text.charAt(text.length() - 1) == QUOTES.charAt(i + 1)) {
                return text.substring(1, text.length() - 1);
            }
        }
        return text;
    }
}
