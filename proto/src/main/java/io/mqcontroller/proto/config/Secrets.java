package io.mqcontroller.proto.config;

import java.util.regex.Pattern;

/** Recognizes secrets in configuration files, also in lines with errors, so that no message shows them. */
public final class Secrets {
    /** Stands for a secret wherever values are shown. */
    public static final String NOT_SHOWN = "(not shown)";

    /** The error for a key that is no secret, and whose value {@link #isJoinedTo holds one}. */
    public static final String IN_OTHER_VALUE =
            "has the secret of another key in its value; write each key on its own line, without a backslash at the end";

    private static final Pattern KEY = Pattern.compile(
            "pass?w(or)?d|secret|token|credential|private|initAuthenticationU|socksProxy", Pattern.CASE_INSENSITIVE);

    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(secretKey|password|Credentials|initAuthenticationUser)\\W{0,3}[:=：＝]", Pattern.CASE_INSENSITIVE);

    private static final Pattern JOINED = Pattern.compile(
            "(innerClientAuthenticationCredentials|initAuthenticationUser|keyPassword)\\s*=", Pattern.CASE_INSENSITIVE);

    private static final Pattern WELL_FORMED_KEY = Pattern.compile("[\\w.-]+");

    private Secrets() {}

    /** Whether this is the secret of RocketMQ's sample files and manuals. It proves nothing, under whatever name. */
    public static boolean isSample(String secret) {
        return secret.equals("12345678");
    }

    /** Whether the name of a key suggests that its value is a secret. */
    public static boolean isKey(String key) {
        return KEY.matcher(key).find();
    }

    /** Whether the line of a secret key has become part of this value. */
    public static boolean isJoinedTo(String value) {
        return JOINED.matcher(value).find();
    }

    /** Whether a value seems to hold a secret, whatever its key. */
    public static boolean isAssignedIn(String value) {
        return ASSIGNMENT.matcher(value).find();
    }

    /** The value of any key, known or not, as it may be shown. */
    public static String shownValue(String key, String value) {
        return isKey(key) || isAssignedIn(value) ? NOT_SHOWN : value;
    }

    /** An unknown key as it may be shown. A line that is no {@code key=value} may be the rest of a secret that was wrapped. */
    public static String shownKey(String key, String value) {
        return WELL_FORMED_KEY.matcher(key).matches() && !value.isEmpty() ? key : NOT_SHOWN;
    }
}
