package io.mqcontroller.it.delivery;

/** Identifies one message for one consumer group, which should process it exactly once. */
public record Receipt(String key, ConsumerKind consumer) {}
