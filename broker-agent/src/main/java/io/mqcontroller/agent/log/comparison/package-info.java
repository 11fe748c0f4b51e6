/**
 * Compares a slave's commit log with its master's while both run, and copies damaged parts again.
 * {@link io.mqcontroller.agent.log.comparison.LogComparer} does it, on a thread of its own,
 * {@code mqagent-compare}; the core decides what comes next, and how fast.
 */
package io.mqcontroller.agent.log.comparison;
