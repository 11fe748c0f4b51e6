package io.mqcontroller.server.console;

import io.mqcontroller.server.access.Caller;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Sessions of signed-in operators. Kept in memory only: a restart ends them. Any thread. */
final class SignInSessions {
    static final long LONGEST_SECONDS = TimeUnit.HOURS.toSeconds(8);
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(30);
    private static final int MAX_SESSIONS = 32;
    private static final int TOKEN_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final LongSupplier nanos;

    /** Keyed by the hash of the token, so that the time of a lookup reveals nothing about tokens; the oldest first. */
    private final Map<String, Session> sessions = new LinkedHashMap<>();

    /** @param nanos the monotonic clock */
    SignInSessions(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param who has signed in */
    private record Session(Caller who, BooleanSupplier userCounts, long beganNanos, long usedNanos) {}

    /**
     * Begins a session; the oldest one ends if there are too many.
     *
     * @param userCounts the session ends when this turns false
     */
    synchronized String begin(Caller who, BooleanSupplier userCounts) {
        if (sessions.size() == MAX_SESSIONS) {
            sessions.remove(sessions.keySet().iterator().next());
        }
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        long now = nanos.getAsLong();
        sessions.put(hash(token), new Session(who, userCounts, now, now));
        return token;
    }

    /** Who has signed in with this token, if the session has not ended. Renews the session's idle time. */
    synchronized Optional<Caller> use(String token) {
        Optional<Caller> who = peek(token);
        long now = nanos.getAsLong();
        sessions.computeIfPresent(
                hash(token),
                (key, session) -> new Session(session.who(), session.userCounts(), session.beganNanos(), now));
        return who;
    }

    /** Like {@link #use}, but leaves the idle time running. */
    synchronized Optional<Caller> peek(String token) {
        String key = hash(token);
        Session session = sessions.get(key);
        if (session == null) {
            return Optional.empty();
        }
        long now = nanos.getAsLong();
        if (!session.userCounts().getAsBoolean()
                || now - session.usedNanos() > IDLE_NANOS
                || now - session.beganNanos() > TimeUnit.SECONDS.toNanos(LONGEST_SECONDS)) {
            sessions.remove(key);
            return Optional.empty();
        }
        return Optional.of(session.who());
    }

    synchronized void end(String token) {
        sessions.remove(hash(token));
    }

    private static String hash(String token) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
