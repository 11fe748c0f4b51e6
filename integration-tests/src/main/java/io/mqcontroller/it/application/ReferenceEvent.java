package io.mqcontroller.it.application;

import io.mqcontroller.it.delivery.Check;
import io.mqcontroller.it.delivery.EventWindow;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.delivery.Violation;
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

    /**
     * Whether even a faultless broker could cause this violation at this event.
     *
     * @param outcomeMs when the application got the outcome of the message's send
     */
    public boolean permits(Violation violation, long outcomeMs, EventWindow window) {
        boolean recovered = outcomeMs > window.struckMs() + RECOVERY_MS;
        boolean repeated = violation.check() == Check.REPEATED;
        boolean failed = violation.check() == Check.FAILED_SEND;
        return switch (this) {
            case BOTH_SLAVES_DOWN -> repeated || failed;
            case MASTER_HANGS -> repeated || (failed && outcomeMs >= window.struckMs() && !recovered);
            case MASTER_RESTARTED, MASTER_KILLED ->
                repeated || (failed && violation.atMs() <= window.struckMs() && !recovered);
            // RocketMQ's consumer leaves without committing the message in its handler.
            case SWITCHOVER_WITH_REBALANCE -> repeated && MessageKind.of(violation.key()) == MessageKind.ORDERED;
            case MASTER_STOPPED, ROLL, DRAIN, SWITCHOVER, SLAVE_HANGS, SLAVE_KILLED, CONTROLLERS_DOWN, NO_FAULT ->
                false;
        };
    }

    /** The name in tables and on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
