/**
 * Uses the Kubernetes API: points a group's Service at its master, and restarts the Pods of a Helm release. It imports {@code
 * runtime}, {@code spi} and the JSON library that RocketMQ ships, and is loaded only where it is configured.
 */
package io.mqcontroller.agent.kubernetes;
