package io.mqcontroller.it.history;

/** Identifies one message for one consumer group, which should process it exactly once. */
public record Receipt(String key, ConsumerKind consumer) {}
