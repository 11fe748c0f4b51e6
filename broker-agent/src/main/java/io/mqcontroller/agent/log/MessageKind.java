package io.mqcontroller.agent.log;

import java.util.Locale;

/** What a record of the commit log means, and therefore how it is resent. */
public enum MessageKind {
    NORMAL,
    /** Waits for its delay level. */
    DELAYED,
    /** Waits in the timer wheel. */
    TIMED,
    /** Cancels a timed message. */
    RECALL,
    RETRY,
    DEAD_LETTER,
    /** Stays invisible until its transaction is committed. */
    HALF,
    COMMITTED,
    /** Written by the broker, such as the delivery of a delayed message. The next master derives it again. */
    INTERNAL;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
