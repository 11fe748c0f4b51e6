package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Waits for conditions, and asks again after an {@link IOException}. */
final class Polling {
    /** No multiple of the time between two sends, so that faults fall anywhere between them. */
    private static final Duration INTERVAL = Duration.ofMillis(73);

    private Polling() {}

    static void until(String what, Callable<Boolean> condition) {
        until(what, condition, Boolean::booleanValue);
    }

    static <T> T until(String what, Callable<T> value, Predicate<T> condition) {
        return Awaitility.await(what)
                .atMost(Patience.of(180))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(INTERVAL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(value, condition);
    }
}
