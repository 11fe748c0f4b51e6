/** Writes the agent's messages to the broker's log and console. */
package io.mqcontroller.agent.jobs.logging;
