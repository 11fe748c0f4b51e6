package io.mqcontroller.it.history;

/**
 * Holds one queue as one replica would deliver it.
 *
 * @param reading from the committed offset on
 */
public record QueueView(long committed, QueueReading reading) {}
