package io.mqcontroller.agent.core.reports;

import org.jspecify.annotations.NullMarked;

/** Names what happened to a send. */
@NullMarked
public enum SendOutcome {
    ACKNOWLEDGED,
    /** It was not committed by its deadline. */
    LATE,
    REJECTED,
    /** The client closed its connection before the response. */
    ABANDONED,
    /** It was rejected for the client's own error. */
    INVALID;

    public boolean isFailure() {
        return this != ACKNOWLEDGED && this != INVALID;
    }
}
