package io.mqcontroller.agent.core;

/**
 * Names the release of the broker that hosts the agent. The agent reports it to the controllers, which show it to operators.
 *
 * @param version the broker's version, such as "5.5.1"
 * @param warning empty if the agent was tested with this release; otherwise one sentence for the operator
 */
public record BrokerRelease(String version, String warning) {}
