package io.mqcontroller.it.process;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Scales the time that a test waits for a process by {@code -Dit.patience}, for slow or busy machines. */
@NullMarked
public final class Patience {
    private static final long FACTOR = Long.getLong("it.patience", 3);

    private Patience() {}

    /** The timeout for a wait that takes at most this long on an idle machine. */
    public static Duration of(long seconds) {
        return Duration.ofSeconds(seconds * FACTOR);
    }
}
