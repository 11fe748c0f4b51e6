package io.mqcontroller.agent.core.reports;

/**
 * An order to compare the log now, faster than in the background.
 *
 * @param number above those of all orders before
 * @param newestBytes from the end backwards; 0: the whole log
 */
public record ComparisonOrder(long number, long newestBytes) {}
