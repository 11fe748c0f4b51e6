/** Runs what lives beside the broker: the companion, the proxy, and the watch for exhausted memory. */
package io.mqcontroller.agent.rocketmq.process;
