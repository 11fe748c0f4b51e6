package io.mqcontroller.wire.client;

import java.util.Objects;

/** A request to the controllers failed. The message is for users, and says what to do. */
public final class CallException extends Exception {
    private final ExitCode exitCode;
    private final boolean rejection;

    public CallException(ExitCode exitCode, String message) {
        this(exitCode, message, false);
    }

    /** @param rejection whether the controllers deny this client access, so that waiting does not help */
    public CallException(ExitCode exitCode, String message, boolean rejection) {
        super(message);
        this.rejection = rejection;
        this.exitCode = Objects.requireNonNull(exitCode, "exitCode");
    }

    public boolean isRejection() {
        return rejection;
    }

    public ExitCode exitCode() {
        return exitCode;
    }
}
