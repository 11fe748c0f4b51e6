/** RocketMQ's broker features beside the agent, such as timed messages, static topics and the proxy. */
package io.mqcontroller.it.scenario.features;
