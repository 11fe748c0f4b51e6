/** Runs RocketMQ's gRPC client for Java in a process of its own. */
package io.mqcontroller.it.grpcdriver;
