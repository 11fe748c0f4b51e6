package io.mqcontroller.it.check;

import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.Send;

/**
 * Records that a history breaks a rule.
 *
 * @param key of the message; empty if no single message is at fault
 * @param atMs the time that assigns it to an event; 0 if it has none
 */
public record Violation(Rule rule, String key, long atMs, String detail) {
    Violation(Rule rule, String detail) {
        this(rule, "", 0, detail);
    }

    Violation(Rule rule, Send send, String detail) {
        this(rule, send.key(), send.startMs(), detail);
    }

    Violation(Rule rule, Delivery delivery, String detail) {
        this(rule, delivery.key(), delivery.startMs(), detail);
    }
}
