package io.mqcontroller.raft;

import ch.qos.logback.classic.spi.ILoggingEvent;

/** Gives the text of a log event: its message, followed by its key-value pairs. */
public final class LoggedText {
    private LoggedText() {}

    public static String of(ILoggingEvent event) {
        StringBuilder text = new StringBuilder(event.getFormattedMessage());
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs().forEach(pair -> text.append(" " + pair.key + "=" + pair.value));
        }
        return text.toString();
    }
}
