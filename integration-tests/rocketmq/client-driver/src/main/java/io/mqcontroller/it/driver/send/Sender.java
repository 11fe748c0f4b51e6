package io.mqcontroller.it.driver.send;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Sends the messages of one sequence of numbers for {@link SendCommand}. */
@NullMarked
interface Sender {
    /** Whether this turn is skipped. */
    default boolean isResting() {
        return false;
    }

    /** Sends a message, and passes on its outcome as the end of a {@code SEND} line, now or later. */
    void send(int number, Consumer<String> outcome);
}
