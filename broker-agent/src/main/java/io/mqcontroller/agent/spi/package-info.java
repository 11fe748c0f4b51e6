/**
 * The internal boundary between the agent's runtime and the RocketMQ broker that hosts it. Imports {@code java.*} and values of the core.
 */
package io.mqcontroller.agent.spi;
