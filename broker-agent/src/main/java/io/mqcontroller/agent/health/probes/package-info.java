/** Serves a broker's HTTP probes. It imports nothing of RocketMQ. */
package io.mqcontroller.agent.health.probes;
