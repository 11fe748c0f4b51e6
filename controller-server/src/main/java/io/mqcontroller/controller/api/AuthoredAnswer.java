package io.mqcontroller.controller.api;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Receives the reply to an operator's request, and names that operator. The receiver stays with a request however long the request
 * waits, and is handed in with the records that it causes. Their events get their author from it.
 */
@NullMarked
public record AuthoredAnswer<T>(String by, Consumer<Reply<T>> answer) implements Consumer<Reply<T>> {
    /** The operator who waits for this answer, or "". */
    public static String authorOf(Consumer<?> answer) {
        return answer instanceof AuthoredAnswer<?> authored ? authored.by() : "";
    }

    @Override
    public void accept(Reply<T> reply) {
        answer.accept(reply);
    }
}
