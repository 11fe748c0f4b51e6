package io.mqcontroller.it.application;

import io.mqcontroller.it.check.EventWindow;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.check.Violation;
import io.mqcontroller.it.history.MessageKind;
import java.util.Locale;

/**
 * Lists the events under which the reference application is judged. Run them in this order, from harsh to gentle: an event can harm
 * the pending messages of its predecessor, and that must not count against a stricter promise.
 */
public enum ReferenceEvent {
    BOTH_SLAVES_DOWN,
    MASTER_HANGS,
    /** Killed, and started again before the clients have refreshed their routes. */
    MASTER_RESTARTED,
    MASTER_KILLED,
    /** A switchover while one orderly consumer is in its handlers, after which the other one joins. */
    SWITCHOVER_WITH_REBALANCE,
    /** Stopped gracefully. */
    MASTER_STOPPED,
    ROLL,
    DRAIN,
    SWITCHOVER,
    SLAVE_HANGS,
    SLAVE_KILLED,
    /** All are killed, and stay down for longer than a lease. */
    CONTROLLERS_DOWN,
    NO_FAULT;

    private static final long RECOVERY_MS = 5_000;

    /** The recommended timeout, which is the longest that the application uses. */
    private static final long SEND_TIMEOUT_MS = 15_000;

    private static final long PULL_TIMEOUT_MS = 30_000;

    /**
     * Whether even a faultless broker could cause this violation at this event.
     *
     * @param outcomeMs when the application got the outcome of the message's send
     */
    public boolean permits(Violation violation, long outcomeMs, EventWindow window) {
        boolean recovered = outcomeMs > window.struckMs() + RECOVERY_MS;
        boolean repeated = violation.rule() == Rule.REPEATED;
        boolean failed = violation.rule() == Rule.FAILED_SEND;
        return switch (this) {
            case BOTH_SLAVES_DOWN -> repeated || failed;
            case MASTER_HANGS -> repeated || (failed && outcomeMs >= window.struckMs() && !recovered);
            case MASTER_RESTARTED, MASTER_KILLED ->
                repeated
                        || (failed
                                && violation.atMs() <= window.struckMs()
                                && (!recovered || waitedForTimeout(violation, outcomeMs)));
            // RocketMQ's consumer leaves without committing the message in its handler.
            case SWITCHOVER_WITH_REBALANCE -> repeated && MessageKind.of(violation.key()) == MessageKind.ORDERED;
            case MASTER_STOPPED, ROLL, DRAIN, SWITCHOVER, SLAVE_HANGS, SLAVE_KILLED, CONTROLLERS_DOWN, NO_FAULT ->
                false;
        };
    }

    /** No broker can answer a send that the killed master had not read. */
    private static boolean waitedForTimeout(Violation failure, long outcomeMs) {
        return failure.detail().toLowerCase(Locale.ROOT).contains("timeout")
                && outcomeMs - failure.atMs() <= SEND_TIMEOUT_MS + RECOVERY_MS;
    }

    /** Whether a consumer may be stalled until this time, because it has missed a kill and awaits the timeout of a pull. */
    public boolean permitsStallUntil(long resumedMs, EventWindow window) {
        return (this == MASTER_KILLED || this == MASTER_RESTARTED)
                && resumedMs >= window.struckMs()
                && resumedMs <= window.struckMs() + PULL_TIMEOUT_MS + RECOVERY_MS;
    }

    /** The name in tables and on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
