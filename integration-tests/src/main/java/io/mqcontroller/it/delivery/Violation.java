package io.mqcontroller.it.delivery;

/**
 * Records that a message failed a check.
 *
 * @param atMs the time that assigns it to an event
 */
public record Violation(Check check, String key, long atMs, String detail) {}
