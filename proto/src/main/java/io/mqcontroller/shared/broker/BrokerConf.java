package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.config.FileText;
import io.mqcontroller.shared.config.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * A broker's configuration file, read so that RocketMQ and the agent understand the same, and so that a broker that
 * comes from RocketMQ's own {@code mqbroker} finds the same store.
 *
 * @param notices values that were understood otherwise than they are written, a line each
 */
public record BrokerConf(Properties properties, List<String> notices) {
    private static final String EPOCH_FILE = "storePathEpochFile";
    private static final String FILE_BYTES = "mappedFileSizeCommitLog";
    private static final String OLD_FILE_BYTES = "mapedFileSizeCommitLog";

    /**
     * Reads the file as {@code bin/mqbroker} does, for the user of this process.
     *
     * @param keys of RocketMQ and of the agent: these are understood in any letter case
     * @throws IllegalArgumentException that names the file and what is wrong with it
     */
    public static BrokerConf read(Path file, Set<String> keys) {
        return read(file, keys, System.getProperty("user.home"));
    }

    /** Reads the file as {@link #read(Path, Set)} does, for a broker whose user has this home directory. */
    public static BrokerConf read(Path file, Set<String> keys, String home) {
        return parse(file, bytesOf(file), keys, home);
    }

    public static BrokerConf parse(Path file, byte[] bytes, Set<String> keys, String home) {
        List<String> notices = new ArrayList<>();
        RewrittenFile chosen = naming(file, () -> RewrittenFile.of(bytes));
        if (!chosen.dropped().isEmpty()) {
            notices.add("RocketMQ has written its defaults into " + file + ", so these lines count as unset: "
                    + String.join(", ", chosen.dropped())
                    + ". To choose such a value, write it as \"key = value\", with spaces");
        }
        Properties properties = naming(file, () -> understood(file, chosen.bytes(), keys, home, notices));
        rejectJoinedLines(file, properties, keys);
        oldSpelling(file, properties, home).ifPresent(notices::add);
        epochsInFolder(properties).ifPresent(notices::add);
        unknown(properties, keys).ifPresent(notices::add);
        return new BrokerConf(properties, List.copyOf(notices));
    }

    /**
     * Reads the file as RocketMQ's own launcher does.
     *
     * @throws IllegalArgumentException that names the file and what is wrong with it
     */
    public static Properties readAsRocketMq(Path file) {
        byte[] bytes = bytesOf(file);
        return naming(file, () -> literal(bytes));
    }

    /**
     * Whether {@code bin/mqbroker} takes the size of the commit log's files from the key's name of RocketMQ 4.3, on a store whose
     * files have this size.
     */
    public static boolean usesOldFileSizeKey(Properties conf, long fileBytesInUse) {
        return !conf.containsKey(FILE_BYTES) && Long.toString(fileBytesInUse).equals(conf.getProperty(OLD_FILE_BYTES));
    }

    /** Why the agent rejects this value of {@code masterLeaseMode}; empty if it is valid. */
    public static Optional<String> leaseModeError(String value) {
        return value.matches("(?i)safe|available|strict")
                ? Optional.empty()
                : Optional.of("masterLeaseMode must be safe, available or strict, not \"" + value + "\"");
    }

    /** Formats a line from which both launchers read this value, whatever the encoding of the file. */
    public static String line(String key, String value) {
        return key + "=" + escaped(value);
    }

    /** Formats such a line as a person would, so that it also counts in a {@link RewrittenFile}. */
    public static String chosenLine(String key, String value) {
        return key + " = " + escaped(value);
    }

    private static String escaped(String value) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char letter = value.charAt(i);
            boolean startsComment = letter == '#' && i > 0 && value.charAt(i - 1) == ' ';
            if (letter == '\\' || startsComment) {
                line.append('\\').append(letter);
            } else if (letter < ' ' || letter > '~') {
                line.append(String.format("\\u%04x", (int) letter));
            } else {
                line.append(letter);
            }
        }
        return line.toString();
    }

    /** The secret would be shown wherever that value is, also in RocketMQ's own log, and it is missing where it belongs. */
    private static void rejectJoinedLines(Path file, Properties conf, Set<String> keys) {
        for (String key : conf.stringPropertyNames()) {
            if (keys.contains(key) && !Secrets.isKey(key) && Secrets.isJoinedTo(conf.getProperty(key))) {
                throw new IllegalArgumentException(file + ": " + key + " " + Secrets.IN_OTHER_VALUE);
            }
        }
    }

    private static byte[] bytesOf(Path file) {
        try {
            return ConfigFile.bytesOf(file);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " can't be read: " + e, e);
        }
    }

    private static <T> T naming(Path file, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the reading of the file that {@linkplain #fit fits} an existing store best, and of equals the first. The same lines can
     * name several directories and groups, and a store exists only under the reading with which it was created. RocketMQ reads
     * ISO-8859-1, rewrites the file in UTF-8, and takes quotes, comments and byte-order marks for parts of keys and values.
     */
    private static Properties understood(Path file, byte[] bytes, Set<String> keys, String home, List<String> notices) {
        ConfigFile eightBit = ConfigFile.parse(ConfigFile.lines(FileText.ofLatin1(bytes)));
        FileText text = FileText.of(bytes);
        // No store was created under a reading that loses bytes.
        boolean lossless = Arrays.equals(text.withText(text.text()), bytes);
        ConfigFile parsed = lossless ? ConfigFile.parse(ConfigFile.lines(text)) : eightBit;
        notices.addAll(parsed.repeated());
        Properties utf8 = named(parsed, keys, home);
        Properties latin1 = named(eightBit, keys, home);
        // A new replica needs the names that the unmodified brokers of its group have.
        Properties forNewStore = (Properties) utf8.clone();
        forNewStore.replaceAll((key, value) -> isAscii(value) ? value : latin1.getOrDefault(key, value));
        Properties meant = betterFit(forNewStore, utf8, home);
        if (!forNewStore.equals(utf8)) {
            notices.add(file + " has letters beyond ASCII and is read as "
                    + (meant.equals(utf8) ? "UTF-8, as this store has been used" : "ISO-8859-1, as RocketMQ reads it")
                    + "; written as \\uXXXX they are always the same");
        }
        Properties literal = literal(bytes);
        List<String> differing = meant.stringPropertyNames().stream()
                .filter(key -> !meant.getProperty(key).equals(literal.getProperty(key)))
                .sorted()
                .map(key -> keys.contains(key) ? key : Secrets.shownKey(key, meant.getProperty(key)))
                .toList();
        if (differing.isEmpty()) {
            return meant;
        }
        Properties chosen = betterFit(meant, literal, home);
        notices.add("RocketMQ's own broker reads otherwise what " + file + " says of " + String.join(", ", differing)
                + ": to it quotes, ~, comments after a value, letter case and byte-order marks matter"
                + (chosen.equals(literal) ? ". This store has been used so, and it is read so here too" : ""));
        return chosen;
    }

    private static Properties betterFit(Properties preferred, Properties other, String home) {
        return preferred.equals(other) || fit(preferred, home) >= fit(other, home) ? preferred : other;
    }

    private static boolean isAscii(Object value) {
        return value.toString().chars().allMatch(letter -> letter < 0x80);
    }

    /** The values under the keys as RocketMQ spells them; one that is spelled rightly wins. */
    private static Properties named(ConfigFile file, Set<String> keys, String home) {
        SortedMap<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        keys.forEach(key -> spellings.put(key, key));
        Properties properties = new Properties();
        file.values().forEach((key, value) -> {
            String spelling = keys.contains(key) ? key : spellings.getOrDefault(key, key);
            if (spelling.equals(key) || !file.values().containsKey(spelling)) {
                properties.setProperty(spelling, ConfigFile.withHome(value, home));
            }
        });
        properties.replace("brokerClusterName", "", "DefaultCluster");
        return properties;
    }

    /** Ranks the store that this reading names: by the names in its identity first, and then by whether it has a commit log. */
    private static int fit(Properties conf, String home) {
        try {
            StoreFiles store = StoreFiles.of(conf, home);
            int byName = 0;
            if (Files.exists(store.identity())) {
                String cluster =
                        conf.getProperty("brokerClusterName", "DefaultCluster").strip() + "#";
                String name = conf.getProperty("brokerName", "").strip();
                // Without a name, the broker takes that of its host.
                if (!Files.readString(store.identity()).startsWith(name.isEmpty() ? cluster : cluster + name + "#")) {
                    return 0;
                }
                byName = name.isEmpty() ? 2 : 4;
            }
            return byName + (store.commitLogFileBytesInUse().isPresent() ? 1 : 0);
        } catch (IOException | IllegalArgumentException e) {
            return 0;
        }
    }

    /**
     * RocketMQ's own samples name the store's folder as the file of epochs. It can't write there, says so in a log only,
     * and has forgotten all epochs after a restart.
     */
    private static Optional<String> epochsInFolder(Properties conf) {
        String given = conf.getProperty(EPOCH_FILE, "");
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Path file = Path.of(given);
        boolean isFolder = Files.isDirectory(file)
                || conf.stringPropertyNames().stream()
                        .filter(key -> key.startsWith("storePath") && !key.equals(EPOCH_FILE))
                        .anyMatch(key -> Path.of(conf.getProperty(key)).startsWith(file));
        if (!isFolder) {
            return Optional.empty();
        }
        conf.setProperty(EPOCH_FILE, file.resolve("epochFileCheckpoint").toString());
        return Optional.of(
                EPOCH_FILE + "=" + given + " is a directory: the epochs are in its file epochFileCheckpoint");
    }

    /** RocketMQ passes over what it does not know, without a word. */
    private static Optional<String> unknown(Properties conf, Set<String> keys) {
        List<String> unknown = conf.stringPropertyNames().stream()
                .filter(key -> !keys.contains(key) && !key.equals(OLD_FILE_BYTES))
                .sorted()
                .map(key -> Secrets.shownKey(key, conf.getProperty(key))
                        + keys.stream()
                                .filter(known ->
                                        LevenshteinDistance.getDefaultInstance().apply(known, key)
                                                <= known.length() / 8)
                                .findFirst()
                                .map(known -> " (did you mean " + known + "?)")
                                .orElse(""))
                .toList();
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "no keys of the broker, so they count for plug-ins at most: " + String.join(", ", unknown));
    }

    /** The value under the old name of the key: RocketMQ up to 4.3 used it, and later releases don't know it. */
    private static Optional<String> oldSpelling(Path file, Properties conf, String home) {
        String old = conf.getProperty(OLD_FILE_BYTES);
        if (old == null || conf.containsKey(FILE_BYTES)) {
            return Optional.empty();
        }
        String byDefault = Long.toString(StoreFiles.DEFAULT_COMMIT_LOG_FILE_BYTES);
        Optional<Long> inUse = StoreFiles.of(conf, home).commitLogFileBytesInUse();
        if (inUse.isEmpty() && !old.equals(byDefault)) {
            // Its files must be as long as those of the other replicas, which have not read the old name either.
            return Optional.of(
                    "mapedFileSizeCommitLog=" + old + " in " + file + " is ignored, as RocketMQ 5 does not read"
                            + " that name: files of the commit log get " + byDefault + " bytes. For a new group write"
                            + " mappedFileSizeCommitLog, alike for all replicas");
        }
        if (inUse.isEmpty() || !usesOldFileSizeKey(conf, inUse.get())) {
            return Optional.empty();
        }
        conf.setProperty(FILE_BYTES, old);
        return Optional.of(
                "mapedFileSizeCommitLog=" + old + " counts as mappedFileSizeCommitLog: the commit log has such files");
    }

    /** What RocketMQ's own broker reads. Blanks behind a value have never counted here. */
    private static Properties literal(byte[] bytes) {
        Properties properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        properties.replaceAll((key, value) -> value.toString().strip());
        return properties;
    }
}
