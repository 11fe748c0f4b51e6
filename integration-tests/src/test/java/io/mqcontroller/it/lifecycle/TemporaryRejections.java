package io.mqcontroller.it.lifecycle;

import io.mqcontroller.it.operator.OperatorCommand;
import org.jspecify.annotations.NullMarked;

/** Lists the rejections of a command that changed nothing and that end by waiting. A test retries only these. */
@NullMarked
public enum TemporaryRejections {
    /** The target is still starting or catching up. */
    SWITCHOVER("NOT_IN_SYNC: ", "NOT_ELIGIBLE: ", "NOT_CONNECTED: ", "TOO_FAR_BEHIND: "),
    /** The leader has not noticed yet that a broker has exited, or waits for its lease. */
    CLEAN(
            "; stop them first",
            "; stop its brokers first",
            " is the live master of ",
            " has a recorded master, ",
            " until its lease expires in ");

    private static final int PRECONDITION_FAILED = 4;

    private final String pattern;

    TemporaryRejections(String... texts) {
        pattern = "(?s).*(" + String.join("|", texts) + ").*";
    }

    /** Whether the command succeeded. Throws an {@link AssertionError} for a failure that is not temporary. */
    public boolean isAccepted(OperatorCommand.Result result) {
        boolean temporary =
                result.exitCode() == PRECONDITION_FAILED && result.errors().matches(pattern);
        if (result.exitCode() != 0 && !temporary) {
            throw new AssertionError(this + " failed for a reason that a retry would hide: " + result);
        }
        return result.exitCode() == 0;
    }
}
