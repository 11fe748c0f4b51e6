/** Replicates the consumer offsets, and with them the master's progress with delayed and timed messages. */
package io.mqcontroller.agent.metadata.offsets;
