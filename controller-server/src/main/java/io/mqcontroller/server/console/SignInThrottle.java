package io.mqcontroller.server.console;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits how often the console's password can be tried. After a wrong one its host has to wait, twice as long each time. All hosts
 * that have failed share one try a second, because a comparison costs CPU time that others need. Other hosts never wait. Any thread.
 */
final class SignInThrottle {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long FORGOTTEN_AFTER_NANOS = TimeUnit.MINUTES.toNanos(15);
    private static final int MAX_HOSTS = 1_000;

    private final LongSupplier nanos;

    /** Hosts whose last password was wrong, the oldest failure first. */
    private final Map<String, Failed> failed = new LinkedHashMap<>();

    private long nextOfAllNanos;

    /** @param nanos the monotonic clock */
    SignInThrottle(LongSupplier nanos) {
        this.nanos = nanos;
        nextOfAllNanos = nanos.getAsLong();
    }

    private record Failed(long atNanos, long pauseNanos) {}

    /** For how long this host still has to wait, in whole seconds; 0: it may try. */
    synchronized long waitSeconds(String host) {
        long now = nanos.getAsLong();
        forgetOld(now);
        Failed last = failed.get(host);
        long left = last == null ? 0 : Math.max(nextOfAllNanos - now, last.atNanos() + last.pauseNanos() - now);
        return left <= 0 ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toSeconds(left + FIRST_PAUSE_NANOS - 1));
    }

    synchronized void wrong(String host) {
        long now = nanos.getAsLong();
        Failed before = failed.remove(host);
        long pause = before == null ? FIRST_PAUSE_NANOS : Math.min(2 * before.pauseNanos(), LONGEST_PAUSE_NANOS);
        if (failed.size() == MAX_HOSTS) {
            failed.remove(failed.keySet().iterator().next());
        }
        failed.put(host, new Failed(now, pause));
        nextOfAllNanos = now + FIRST_PAUSE_NANOS;
    }

    synchronized void right(String host) {
        failed.remove(host);
    }

    private void forgetOld(long now) {
        failed.values().removeIf(last -> now - last.atNanos() > FORGOTTEN_AFTER_NANOS);
    }
}
