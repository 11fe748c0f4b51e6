/**
 * Holds the values that a broker measures and its agent reports to the leader: health, progress of long work, and the comparison of logs.
 * Pure.
 */
package io.mqcontroller.agent.core.reports;
