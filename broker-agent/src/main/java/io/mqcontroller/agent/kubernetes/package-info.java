/**
 * Uses the Kubernetes API: points a group's Service at its master, and restarts the Pods of a Helm release. It uses the JSON library that
 * RocketMQ ships, and is loaded only where it is configured.
 */
package io.mqcontroller.agent.kubernetes;
