/**
 * Decides which part of a replica's log is compared with its master's next, how fast, and what follows from a difference. Pure, and owned
 * by the one job that compares.
 */
package io.mqcontroller.agent.log.comparison.decide;
