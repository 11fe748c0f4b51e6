package io.mqcontroller.shared.config;

import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Defines what is secret in the configuration of a controller or a broker, also in lines with errors, so that nothing shows it. */
public final class Secrets {
    /** The secret in RocketMQ's {@code tools.yml}, with which an unconfigured {@code mqadmin} signs. */
    public static final String SAMPLE = "12345678";

    private static final String SAMPLE_OF_EXAMPLES = "1234567";

    /** Stands for a secret wherever values are shown. */
    public static final String NOT_SHOWN = "(not shown)";

    /** The error for a key that is no secret, and whose value {@link #isJoinedTo holds one}. */
    public static final String IN_OTHER_VALUE =
            "has the secret of another key in its value; write each key on its own line, without a backslash at the end";

    private static final Pattern KEY = Pattern.compile(
            "pass?w(or)?d|secret|token|credential|private|initAuthenticationU|socksProxy|ExporterHeader|(api|access)[._-]?Key",
            Pattern.CASE_INSENSITIVE);

    /** These only sound secret: they name a file, or tell a restored cluster from the old one. */
    private static final Pattern PUBLIC_KEY = Pattern.compile("\\w+(File|Path)|controllerClusterToken");

    /** A URL with a user, or with a path or query, which is the secret of a webhook. */
    private static final Pattern URL =
            Pattern.compile("://[^\\s/]*@|https?://[^\\s/?]*[/?][^\\s\",]", Pattern.CASE_INSENSITIVE);

    /** The value that RocketMQ prints for an unset {@code socksProxyConfig}, too. */
    private static final Pattern UNSET = Pattern.compile("|\\{}");

    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(secretKey|password|Credentials|initAuthenticationUser)\\W{0,3}[:=：＝]", Pattern.CASE_INSENSITIVE);

    private static final Pattern BEFORE_SECRET =
            Pattern.compile("(" + KEY + "|roleChangeCommand)\\w*|(?=" + URL + ")", Pattern.CASE_INSENSITIVE);

    private static final Pattern JOINED = Pattern.compile(
            "(innerClientAuthenticationCredentials|initAuthenticationUser|keyPassword)\\s*=", Pattern.CASE_INSENSITIVE);

    private static final Pattern WELL_FORMED_KEY = Pattern.compile("[\\w.-]+");

    private Secrets() {}

    /** Whether this is a secret of RocketMQ's sample files, manuals and example programs. It proves nothing, under whatever name. */
    public static boolean isSample(String secret) {
        return secret.strip().equals(SAMPLE) || secret.strip().equals(SAMPLE_OF_EXAMPLES);
    }

    /** The SHA-256 of a random secret in hexadecimal, by which others recognize it. It would not protect a password. */
    public static String digest(String secret) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    /** Whether the name of a key suggests that its value is a secret. */
    public static boolean isKey(String key) {
        return KEY.matcher(key).find() && !PUBLIC_KEY.matcher(key).matches();
    }

    /** Whether the line of a secret key has become part of this value. */
    public static boolean isJoinedTo(String value) {
        return JOINED.matcher(value).find();
    }

    /** Whether a value seems to hold a secret, whatever its key. */
    public static boolean isAssignedIn(String value) {
        return ASSIGNMENT.matcher(value).find() || URL.matcher(value).find();
    }

    /** Whether this value of any key, known or not, may hold a secret. The arguments of an operator's program may. */
    public static boolean isSecret(String key, String value) {
        boolean hasArguments =
                key.equalsIgnoreCase("roleChangeCommand") && value.chars().anyMatch(Character::isWhitespace);
        return !UNSET.matcher(value).matches() && (isKey(key) || isAssignedIn(value) || hasArguments);
    }

    /** The value of any key, known or not, as it may be shown. */
    public static String shownValue(String key, String value) {
        return isSecret(key, value) ? NOT_SHOWN : value;
    }

    /** A text with keys and values in any syntax, as it may be shown. Each line ends where a secret may begin. */
    public static String shownText(String text) {
        return text.lines()
                .map(line -> {
                    Matcher secret = BEFORE_SECRET.matcher(line);
                    return secret.find() ? line.substring(0, secret.end()) + " " + NOT_SHOWN : line;
                })
                .collect(Collectors.joining("\n"));
    }

    /** Closes a configuration file to other users if it holds a secret, and likewise the previous text that a broker keeps beside it. */
    public static void protect(Path configuration, PrivateFiles files) {
        Stream.of(configuration, Path.of(configuration + ".bak"))
                .filter(file -> Files.isRegularFile(file) && mayBeIn(file))
                .forEach(files::close);
    }

    private static boolean mayBeIn(Path file) {
        try {
            return ConfigFile.read(file).values().entrySet().stream()
                    .anyMatch(line -> isSecret(line.getKey(), line.getValue()));
        } catch (IOException | IllegalArgumentException unreadable) {
            return true;
        }
    }

    /** An unknown key as it may be shown. A line that is no {@code key=value} may be the rest of a secret that was wrapped. */
    public static String shownKey(String key, String value) {
        return WELL_FORMED_KEY.matcher(key).matches() && !value.isEmpty() ? key : NOT_SHOWN;
    }
}
