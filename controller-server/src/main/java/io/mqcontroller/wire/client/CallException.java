package io.mqcontroller.wire.client;

import io.mqcontroller.proto.controller.StatusCode;
import java.util.Objects;

/** A request to the controllers failed. The message is for users, and says what to do. */
public final class CallException extends Exception {
    private final ExitCode exitCode;
    private final boolean rejection;
    private final StatusCode status;

    public CallException(ExitCode exitCode, String message) {
        this(exitCode, message, false);
    }

    /** @param rejection whether the controllers deny this client access, so that waiting does not help */
    public CallException(ExitCode exitCode, String message, boolean rejection) {
        this(exitCode, message, rejection, StatusCode.STATUS_CODE_UNSPECIFIED);
    }

    CallException(ExitCode exitCode, String message, boolean rejection, StatusCode status) {
        super(message);
        this.status = status;
        this.rejection = rejection;
        this.exitCode = Objects.requireNonNull(exitCode, "exitCode");
    }

    public boolean isRejection() {
        return rejection;
    }

    /** Whether a controller has responded with this error. */
    public boolean hasStatus(StatusCode code) {
        return status == code;
    }

    public ExitCode exitCode() {
        return exitCode;
    }
}
