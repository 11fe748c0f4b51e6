package io.mqcontroller.agent.core;

/**
 * An order to a master to hand its role over to another replica; {@code HandOverOrder} of {@code controller.proto}.
 *
 * @param number never given to another order of the group
 * @param limitMs how long writes may pause
 * @param prepareMs how long the preparation before the pause may take
 */
public record HandOverOrder(long number, long to, long limitMs, long maxLagBytes, long prepareMs) {}
