package io.mqcontroller.shared.log;

import org.jspecify.annotations.Nullable;

/** Marks the value of a log event's field as free text, which a text log puts in quotes. A JSON log has the value itself. */
public record Quoted(@Nullable Object value) {
    public static Quoted quoted(@Nullable Object value) {
        return new Quoted(value);
    }

    /** The value in quotes, which it cannot end. */
    @Override
    public String toString() {
        return '"' + String.valueOf(value).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
